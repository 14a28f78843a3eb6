#pragma once

#include <QString>
#include <QStringList>

namespace halab::app {

/// The position of the cursor in the structure of a YAML file. Derived from indentation, so it also works while the
/// file is invalid.
struct YamlCursorContext {
    QStringList path; ///< The enclosing keys, outermost first.
    QString key; ///< The key whose value is being typed. Empty while a key or a plain list item is being typed.
    bool isListItem = false; ///< The cursor is after a list dash.
    QString prefix; ///< The current word up to the cursor.
    int start = 0; ///< The column at which the current word starts.
};

/// Returns the context at a 0-based line and column.
YamlCursorContext yamlContextAt(const QStringList& lines, int line, int column);

} // namespace halab::app
