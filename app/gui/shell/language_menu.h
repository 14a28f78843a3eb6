#pragma once

class QMenu;
class QWidget;

namespace halab::app {

/// The languages, each by its own name. The choice counts from the next start on, and says so.
void addLanguages(QMenu& menu, QWidget* window);

} // namespace halab::app
