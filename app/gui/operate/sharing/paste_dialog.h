#pragma once

#include <QString>

#include <functional>

class QWidget;

namespace halab::app {

/// Asks for a link, as text or as a file. `chosen` gets a text in which there is a link that can be read.
void askForLink(QWidget* window, const std::function<void(const QString& text)>& chosen);

} // namespace halab::app
