#pragma once

// Warns the user before certificates are saved if they contain characters that no font can print.

#include "gui/learn/report/certificate.h"

#include <functional>

class QWidget;

namespace halab::app {

/// Lists the unprintable characters, with one line per affected student name, one for the course name and one for the
/// exercises. Returns an empty list if everything can be printed.
QStringList describeMissingGlyphs(const QList<Certificate>& certificates);

/// Calls `save` if the available fonts cover every character in `certificates`. Otherwise asks whether to save anyway
/// or to add a font file.
void confirmMissingGlyphs(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save);

} // namespace halab::app
