#pragma once

// Before a paper is written: which of its characters would be boxes, and what helps.

#include "gui/learn/report/certificate.h"

#include <functional>

class QWidget;

namespace halab::app {

/// A line for each name with such characters, one for the course and one for the exercises. Empty: there are none.
QStringList boxesOn(const QList<Certificate>& certificates);

/// Calls `save` if there are none. Else it asks first, and offers to add a font from a file.
void askAboutBoxes(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save);

} // namespace halab::app
