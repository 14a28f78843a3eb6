#pragma once

#include "gui/inspector/expression/expression_words.h"

#include <QSyntaxHighlighter>

namespace halab::app {

/// Colours the words of an expression, in the theme's colours.
class ExpressionHighlighter : public QSyntaxHighlighter {
    Q_OBJECT

public:
    explicit ExpressionHighlighter(QTextDocument* document);

protected:
    void highlightBlock(const QString& text) override;

private:
    ScannedExpression m_scanned; ///< of the document's revision
    int m_revision = -1;
};

} // namespace halab::app
