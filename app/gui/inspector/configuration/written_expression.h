#pragma once

#include <QString>
#include <QStringList>

#include <optional>

namespace halab::app {

/// The PromQL of a rule: its text as it stands in the file, on one line or on several.
struct WrittenExpression {
    QString text;
    qsizetype position = 0; ///< of its first letter in the file
    QChar quote; ///< that YAML has around it; null = none
};

/// That around a place of a rule file; nothing where none is written.
std::optional<WrittenExpression> expressionAt(const QStringList& lines, int line, int column);

} // namespace halab::app
