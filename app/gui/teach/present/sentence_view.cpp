#include "gui/teach/present/sentence_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/teach/present/lesson_moment.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int sentenceTextFlags = Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap;

QString withoutLastSentence(const QString& text)
{
    QStringList sentences;
    for (auto split = splitFirstSentence(text); !split.first.isEmpty(); split = splitFirstSentence(split.rest))
        sentences << split.first;
    return sentences.mid(0, sentences.size() - 1).join(u' ');
}

} // namespace

SentenceView::SentenceView(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void SentenceView::setTexts(const QString& sentence, const QString& details)
{
    m_sentence = sentence;
    m_details = details;
    update();
}

void SentenceView::setFontPixelSize(int pixels)
{
    m_fontPixelSize = pixels;
    update();
}

/// Lays out the main sentence and its details at the largest font size that fits. If the font would be too small to
/// read from the back of the room, first drops sentences from the end of the details.
SentenceView::Layout SentenceView::layout() const
{
    constexpr double shrinkFactor = 0.95, readableScale = 0.75, scaleMin = 0.35, gapRatio = 0.28;
    const auto computeLayout = [&](const QString& details, double scale) {
        Layout out{.sentenceFont = Theme::font(1, QFont::DemiBold), .detailsFont = Theme::font(), .details = details};
        out.sentenceFont.setPixelSize(std::max(8, int(m_fontPixelSize * scale)));
        out.detailsFont.setPixelSize(std::max(8, int(m_fontPixelSize * std::min(scale, readableScale))));
        const QRectF bounds(0, 0, width(), 1e6);
        out.sentenceBox = QFontMetricsF(out.sentenceFont).boundingRect(bounds, sentenceTextFlags, m_sentence);
        out.detailsBox = details.isEmpty()
            ? QRectF()
            : QFontMetricsF(out.detailsFont).boundingRect(bounds, sentenceTextFlags, details);
        out.detailsBox.moveTop(
            out.sentenceBox.height() + (details.isEmpty() ? 0 : gapRatio * out.sentenceFont.pixelSize()));
        return out;
    };
    const auto fits = [&](const Layout& candidate) {
        return candidate.sentenceBox.width() <= width() && candidate.detailsBox.bottom() <= height();
    };
    for (auto details = m_details;; details = withoutLastSentence(details)) {
        double scale = 1;
        while (scale >= readableScale) {
            if (auto candidate = computeLayout(details, scale); fits(candidate))
                return candidate;
            scale *= shrinkFactor;
        }
        if (details.isEmpty())
            break;
    }
    double scale = readableScale;
    while (!fits(computeLayout({}, scale)) && scale > scaleMin)
        scale *= shrinkFactor;
    return computeLayout({}, scale);
}

void SentenceView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    if (m_sentence.isEmpty())
        return;
    const auto currentLayout = layout();
    painter.translate(0, std::max(0.0, (height() - currentLayout.detailsBox.bottom()) / 2));
    painter.setFont(currentLayout.sentenceFont);
    painter.setPen(colors.text);
    painter.drawText(QRectF(0, 0, width(), currentLayout.sentenceBox.height() + 2), sentenceTextFlags, m_sentence);
    painter.setFont(currentLayout.detailsFont);
    painter.setPen(colors.muted);
    painter.drawText(QRectF(0, currentLayout.detailsBox.top(), width(), currentLayout.detailsBox.height() + 2),
        sentenceTextFlags, currentLayout.details);
}

} // namespace halab::app
