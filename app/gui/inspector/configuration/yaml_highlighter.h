#pragma once

#include <QSyntaxHighlighter>

namespace halab::app {

/// Colours keys, values and comments of a YAML file, in the theme's colours.
class YamlHighlighter : public QSyntaxHighlighter {
    Q_OBJECT

public:
    explicit YamlHighlighter(QTextDocument* document);

protected:
    void highlightBlock(const QString& text) override;
};

} // namespace halab::app
