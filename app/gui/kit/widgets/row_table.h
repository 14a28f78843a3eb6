#pragma once

class QTableView;

namespace halab::app {

/// Configures `table` as a list of rows: single-row selection, no grid, and Tab moves the focus out of the table.
void configureRowTable(QTableView& table);

} // namespace halab::app
