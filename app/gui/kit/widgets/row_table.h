#pragma once

class QTableView;

namespace halab::app {

/// A table that is read row by row: one row is chosen at a time, and no grid stands between them. Tab leaves it.
void makeRowTable(QTableView& table);

} // namespace halab::app
