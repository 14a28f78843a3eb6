#include "gui/teach/present/sentence_view.h"

#include "gui/kit/theme/theme.h"
#include "gui/teach/present/moment.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int sentenceWrap = Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap;

QString withoutLastSentence(const QString& text)
{
    QStringList sentences;
    for (auto left = firstSentence(text); !left.first.isEmpty(); left = firstSentence(left.rest))
        sentences << left.first;
    return sentences.mid(0, sentences.size() - 1).join(u' ');
}

} // namespace

SentenceView::SentenceView(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void SentenceView::setTexts(const QString& sentence, const QString& more)
{
    m_sentence = sentence;
    m_more = more;
    update();
}

void SentenceView::setLetters(int pixels)
{
    m_pixels = pixels;
    update();
}

/// Finds the largest font size at which everything fits. Drops sentences from the end of the details before the font
/// becomes too small for the back row.
SentenceView::Layout SentenceView::layout() const
{
    constexpr double shrink = 0.95, readable = 0.75, least = 0.35, gapShare = 0.28;
    const auto laidOut = [&](const QString& more, double share) {
        Layout out{.large = Theme::font(1, QFont::DemiBold), .small = Theme::font(), .more = more};
        out.large.setPixelSize(std::max(8, int(m_pixels * share)));
        out.small.setPixelSize(std::max(8, int(m_pixels * std::min(share, readable))));
        const QRectF whole(0, 0, width(), 1e6);
        out.sentenceBox = QFontMetricsF(out.large).boundingRect(whole, sentenceWrap, m_sentence);
        out.moreBox = more.isEmpty() ? QRectF() : QFontMetricsF(out.small).boundingRect(whole, sentenceWrap, more);
        out.moreBox.moveTop(out.sentenceBox.height() + (more.isEmpty() ? 0 : gapShare * out.large.pixelSize()));
        return out;
    };
    const auto fits = [&](const Layout& tried) {
        return tried.sentenceBox.width() <= width() && tried.moreBox.bottom() <= height();
    };
    for (auto more = m_more;; more = withoutLastSentence(more)) {
        double share = 1;
        while (share >= readable) {
            if (auto tried = laidOut(more, share); fits(tried))
                return tried;
            share *= shrink;
        }
        if (more.isEmpty())
            break;
    }
    double share = readable;
    while (!fits(laidOut({}, share)) && share > least)
        share *= shrink;
    return laidOut({}, share);
}

void SentenceView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.fillRect(rect(), colors.panel);
    if (m_sentence.isEmpty())
        return;
    const auto shown = layout();
    painter.translate(0, std::max(0.0, (height() - shown.moreBox.bottom()) / 2));
    painter.setFont(shown.large);
    painter.setPen(colors.text);
    painter.drawText(QRectF(0, 0, width(), shown.sentenceBox.height() + 2), sentenceWrap, m_sentence);
    painter.setFont(shown.small);
    painter.setPen(colors.muted);
    painter.drawText(QRectF(0, shown.moreBox.top(), width(), shown.moreBox.height() + 2), sentenceWrap, shown.more);
}

} // namespace halab::app
