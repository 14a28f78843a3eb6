#pragma once

#include <QHash>
#include <QPlainTextDocumentLayout>
#include <QTextBlock>

namespace halab::app {

/// Lines with room below them, for what is said there.
class NotedLayout : public QPlainTextDocumentLayout {
    Q_OBJECT

public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    /// Between all lines.
    static constexpr int gap = 2;

    /// Of a line's own text, which goes on below where the editor is narrow.
    int textHeight(const QTextBlock& block) const
    {
        return qRound(QPlainTextDocumentLayout::blockBoundingRect(block).height());
    }

    /// By the line's number.
    void setRoom(const QHash<int, int>& below)
    {
        if (below == m_below)
            return;
        m_below = below;
        Q_EMIT documentSizeChanged(documentSize());
        requestUpdate();
    }

    /// Lines are hidden or seen that were not.
    void linesFolded()
    {
        Q_EMIT documentSizeChanged(documentSize());
        requestUpdate();
    }

    QRectF blockBoundingRect(const QTextBlock& block) const override
    {
        auto rect = QPlainTextDocumentLayout::blockBoundingRect(block);
        if (block.isValid() && block.isVisible())
            rect.setHeight(rect.height() + gap + m_below.value(block.blockNumber()));
        return rect;
    }

private:
    QHash<int, int> m_below;
};

} // namespace halab::app
