#pragma once

#include <QString>
#include <QStringList>

namespace halab::app {

/// Where in a YAML file somebody writes, also while the file cannot be read yet: found by what is indented.
struct YamlPlace {
    QStringList path; ///< the keys around it, from outside in
    QString key; ///< whose value is written; empty = a key, or an item of the list of path's last
    bool isItem = false; ///< behind a dash
    QString typed; ///< of the word, up to the cursor
    int start = 0; ///< the word's column
};

YamlPlace yamlPlace(const QStringList& lines, int line, int column);

} // namespace halab::app
