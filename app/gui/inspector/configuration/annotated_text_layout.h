#pragma once

#include <QHash>
#include <QPlainTextDocumentLayout>
#include <QTextBlock>

namespace halab::app {

/// A document layout that reserves space below lines, where FileEditor shows findings and removed lines.
class AnnotatedTextLayout : public QPlainTextDocumentLayout {
    Q_OBJECT

public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    /// Pixels added below every line.
    static constexpr int lineGap = 2;

    /// Returns the height of the line's (possibly wrapped) text, without the space below it.
    int textHeight(const QTextBlock& block) const
    {
        return qRound(QPlainTextDocumentLayout::blockBoundingRect(block).height());
    }

    /// Sets the pixels to reserve below lines, by line number.
    void setSpaceBelow(const QHash<int, int>& spaceBelow)
    {
        if (spaceBelow == m_spaceBelow)
            return;
        m_spaceBelow = spaceBelow;
        Q_EMIT documentSizeChanged(documentSize());
        requestUpdate();
    }

    /// Updates the layout after lines were hidden or shown.
    void onFoldsChanged()
    {
        Q_EMIT documentSizeChanged(documentSize());
        requestUpdate();
    }

    QRectF blockBoundingRect(const QTextBlock& block) const override
    {
        auto rect = QPlainTextDocumentLayout::blockBoundingRect(block);
        if (block.isValid() && block.isVisible())
            rect.setHeight(rect.height() + lineGap + m_spaceBelow.value(block.blockNumber()));
        return rect;
    }

private:
    /// The extra space reserved below each text line, in pixels, keyed by line number.
    QHash<int, int> m_spaceBelow;
};

} // namespace halab::app
