#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace halab::app {

/// Shows a dialog for pasting a link or choosing a link file. `onLink` is only called with text that contains a valid
/// link.
void askForLink(QWidget* window, const std::function<void(const QString& text)>& onLink);

} // namespace halab::app
