#include "gui/teach/present/vote_board.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QPainter>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int boardTextFlags = int(Qt::AlignLeft | Qt::AlignTop) | Qt::TextWordWrap | Qt::TextDontClip;
constexpr qreal boardQuestionScale = 1.25, boardRemarkScale = 0.8;

QFont boardFont(qreal pixels, QFont::Weight weight)
{
    auto font = Theme::font(1, weight);
    font.setPixelSize(std::max(1, qRound(pixels)));
    return font;
}

/// The audience may also vote by a show of hands, which needs the letters.
QString boardLabelOf(const SceneTexts::Choice& choice)
{
    const auto text = addBreakHints(choice.text);
    return choice.votes < 0 && !choice.letter.isEmpty() ? choice.letter + QStringLiteral("   ") + text : text;
}

/// Returns the size of the lead and the details, which shrink last.
qreal boardRemarkPixels(qreal em, qreal smallestPixels)
{
    return std::max(boardRemarkScale * em, std::min(em, smallestPixels));
}

} // namespace

void VoteBoard::setTexts(SceneTexts texts)
{
    m_texts = std::move(texts);
    update();
}

void VoteBoard::setSizes(qreal fontPixels, int reservedWidth)
{
    m_fontPixels = fontPixels;
    m_reservedWidth = reservedWidth;
    update();
}

VoteBoard::Layout VoteBoard::layOut(qreal em) const
{
    constexpr qreal labelShareMax = 0.62;
    const auto remarkFont = boardFont(boardRemarkPixels(em, m_fontPixels), QFont::Normal);
    const qreal gap = std::max(em / 8, (em - m_fontPixels) * 0.9), narrowWidth = width() - m_reservedWidth;
    qreal y = 0;
    const auto place = [&](const QString& text, const QFont& font, qreal widthMax) {
        if (text.isEmpty())
            return QRectF(0, y, 0, 0);
        const auto size = QFontMetricsF(font).boundingRect({0, 0, widthMax, 1e6}, boardTextFlags, text).size();
        const QRectF box(0, y, std::min(widthMax, size.width() + 1), size.height());
        y = box.bottom() + gap;
        return box;
    };
    Layout out{.em = em};
    out.lead = place(m_texts.lead, remarkFont, width());
    out.question = place(m_texts.caption, boardFont(boardQuestionScale * em, QFont::DemiBold), width());
    y += gap;
    qreal labelWidth = 0;
    for (const auto& choice : m_texts.choices) {
        out.choices << place(
            boardLabelOf(choice), boardFont(em, QFont::Medium), narrowWidth * (choice.votes < 0 ? 1 : labelShareMax));
        labelWidth = std::max(labelWidth, out.choices.last().width());
    }
    for (auto& box : out.choices)
        box.setWidth(labelWidth);
    y += gap;
    out.details = place(m_texts.details, remarkFont, narrowWidth);
    return out;
}

void VoteBoard::paintBar(QPainter& painter, const QRectF& label, const SceneTexts::Choice& choice, qreal em) const
{
    const int votes = choice.votes;
    constexpr qreal numberWidthEm = 4, barHeightEm = 1.15;
    const auto& colors = Theme::instance().colors();
    const int most = std::max(1, std::ranges::max(m_texts.choices, {}, &SceneTexts::Choice::votes).votes);
    const qreal left = label.right() + em, room = width() - m_reservedWidth - left - numberWidthEm * em;
    const QRectF bar(left, label.center().y() - barHeightEm * em / 2, room * votes / most, barHeightEm * em);
    painter.setPen(Qt::NoPen);
    painter.setBrush(choice.isCorrect ? colors.ok : colors.accent);
    painter.drawRoundedRect(bar, em / 5, em / 5);
    painter.setPen(colors.text);
    QRectF number;
    painter.drawText(QRectF(bar.right() + (votes > 0 ? em / 2 : 0), label.top(), numberWidthEm * em, label.height()),
        Qt::AlignLeft | Qt::AlignVCenter, QString::number(votes), &number);
    if (choice.isCorrect)
        drawSymbol(
            painter, QRectF(number.right() + em / 3, label.center().y() - em / 2, em, em), Symbol::Check, colors.ok);
}

void VoteBoard::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal largestScale = 1.7;
    auto layout = layOut(qRound(largestScale * m_fontPixels));
    while (layout.details.bottom() > height() && layout.em > 1)
        layout = layOut(layout.em - 1);
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(0, (height() - layout.details.bottom()) / 3);
    painter.setPen(colors.muted);
    painter.setFont(boardFont(boardRemarkPixels(layout.em, m_fontPixels), QFont::Normal));
    painter.drawText(layout.lead, boardTextFlags, m_texts.lead);
    painter.drawText(layout.details, boardTextFlags, m_texts.details);
    painter.setPen(colors.text);
    painter.setFont(boardFont(boardQuestionScale * layout.em, QFont::DemiBold));
    painter.drawText(layout.question, boardTextFlags, m_texts.caption);
    painter.setFont(boardFont(layout.em, QFont::Medium));
    for (qsizetype i = 0; i < layout.choices.size(); ++i) {
        const auto& choice = m_texts.choices[i];
        painter.drawText(layout.choices[i], boardTextFlags, boardLabelOf(choice));
        if (choice.votes >= 0)
            paintBar(painter, layout.choices[i], choice, layout.em);
    }
}

} // namespace halab::app
