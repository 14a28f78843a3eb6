#pragma once

// Intercepts the text that a window paints, to find words split across lines and text clipped at an edge. It works at
// the paint level, so it covers custom-drawn views as well as labels.

#include "app/interface/clipped.h"
#include "gui/kit/widgets/text/text_probe.h"

#include <QAbstractButton>
#include <QFontMetricsF>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPaintEngine>
#include <QPainter>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTextDocumentFragment>

#include <algorithm>
#include <ranges>
#include <utility>

namespace halab::test {

/// A run of text on one line, with its geometry in window coordinates.
struct PaintedText {
    QString text;
    QRectF bounds;
    QRectF clipRect; ///< the painter's clip area (for drawText(), its target rectangle), or `bounds` if there is none
    qreal fontPixels = 0; ///< the font size, after all scaling
};

/// A paint device with the size and DPI of a window. Render the window into it to collect its painted text.
class TextRecordingDevice final : public app::TextProbe {
public:
    explicit TextRecordingDevice(const QWidget& window)
        : TextProbe(window,
              [this](const QPainter& painter, const QPointF& at, const QTextItem& item) { record(painter, at, item); })
    {
    }
    const QList<PaintedText>& texts() const { return m_texts; }

private:
    void record(const QPainter& painter, const QPointF& at, const QTextItem& item)
    {
        auto text = item.text();
        while (!text.isEmpty() && text.back().isSpace())
            text.chop(1);
        if (text.isEmpty())
            return;
        const QRectF bounds(at.x(), at.y() - item.ascent(), QFontMetricsF(item.font()).horizontalAdvance(text),
            item.ascent() + item.descent());
        const auto toWindow = painter.combinedTransform();
        const QRectF clipRect = painter.hasClipping() ? painter.clipBoundingRect() : bounds;
        m_texts.append({text, toWindow.mapRect(bounds), toWindow.mapRect(clipRect),
            QFontInfo(item.font()).pixelSize() * toWindow.m22()});
    }

    QList<PaintedText> m_texts;
};

/// Returns the full texts of all visible widgets under `root`, both raw and with HTML removed, separated by newlines.
inline QString visibleWidgetTexts(const QWidget& root)
{
    QString out;
    for (const auto* widget : root.findChildren<QWidget*>()) {
        const auto* label = qobject_cast<const QLabel*>(widget);
        const auto* button = qobject_cast<const QAbstractButton*>(widget);
        const auto text = label ? label->text() : button ? button->text() : widget->accessibleName();
        if (widget->isVisible() && !text.isEmpty())
            out += QTextDocumentFragment::fromHtml(text).toPlainText() + u'\n' + text + u'\n';
    }
    return out;
}

/// Detects a word that is broken across two consecutive lines, `first` and `second`. Returns the word with the break
/// marked, e.g. "Benachrichtigun|g", or an empty string. A break counts only if the joined text begins a word in
/// `fullTexts`.
inline QString findSplitWord(const PaintedText& first, const PaintedText& second, const QString& fullTexts)
{
    const double lineHeight = first.bounds.height(), verticalOffset = second.bounds.top() - first.bounds.top();
    if (verticalOffset < lineHeight / 2 || verticalOffset > 2 * lineHeight ||
        second.bounds.left() >= first.bounds.right())
        return {};
    const auto isSeparator = [](QChar c) { return !c.isLetterOrNumber(); };
    const auto lastGap = std::ranges::find_if(std::views::reverse(first.text), isSeparator);
    const auto begin = first.text.right(std::distance(first.text.rbegin(), lastGap));
    const auto end =
        second.text.left(std::distance(second.text.begin(), std::ranges::find_if(second.text, isSeparator)));
    const bool areLetters = !begin.isEmpty() && begin.back().isLetter() && !end.isEmpty() && end.front().isLetter();
    // The word must end there, too, unless it fills the second line. Otherwise "de" and "l" would match "delay".
    const QRegularExpression word("(?<!\\p{L})" + begin + end + (end == second.text ? "" : "(?!\\p{L})"));
    return areLetters && fullTexts.contains(word) ? begin + u'|' + end : QString();
}

/// Returns the texts that are exempt from the clipping check, separated by newlines. Input fields and editors without
/// line wrap are exempt because they scroll. Table headers are exempt because narrow columns still cut them off.
inline QString textsAllowedToClip(const QWidget& root)
{
    QString out;
    for (const auto* field : root.findChildren<QLineEdit*>())
        out += field->isVisible() ? field->text() + u'\n' : QString();
    for (const auto* editor : root.findChildren<QPlainTextEdit*>())
        out += editor->isVisible() && editor->lineWrapMode() == QPlainTextEdit::NoWrap ? editor->toPlainText() + u'\n'
                                                                                       : QString();
    for (const auto* header : root.findChildren<QHeaderView*>())
        for (int i = 0; header->model() && i < header->count(); ++i)
            out += header->model()->headerData(i, header->orientation()).toString() + u'\n';
    return out;
}

/// Returns a description of each word that is split across lines and each text that is clipped horizontally.
inline QStringList findTextPaintProblems(QWidget& root)
{
    TextRecordingDevice recorder(root);
    root.render(&recorder);
    QStringList problems;
    const auto fullTexts = visibleWidgetTexts(root), clippable = textsAllowedToClip(root);
    constexpr double tolerance = 5; // pixels; less than one character
    const PaintedText* previous = nullptr;
    for (const auto& painted : recorder.texts()) {
        const bool isClipped = painted.bounds.right() > painted.clipRect.right() + tolerance ||
            painted.bounds.left() < painted.clipRect.left() - tolerance;
        if (isClipped && !clippable.contains(painted.text))
            problems << QStringLiteral("“%1” has %2 px, needs %3")
                            .arg(painted.text)
                            .arg(painted.clipRect.width())
                            .arg(painted.bounds.width());
        const auto word = previous ? findSplitWord(*previous, painted, fullTexts) : QString();
        if (!word.isEmpty())
            problems << QStringLiteral("“%1” is broken").arg(word);
        previous = &painted;
    }
    return problems;
}

} // namespace halab::test
