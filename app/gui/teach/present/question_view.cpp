#include "gui/teach/present/question_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>
#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int questionWrap = Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap;
// Sizes as multiples of the body font's pixel size.
constexpr qreal askSize = 1.35, letterBadge = 1.5, badgeGap = 0.6, rowGap = 0.42, partGap = 0.75, barsWidth = 15,
                voteHeight = 0.75;

QFont askedFont(int pixels)
{
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(int(askSize * pixels));
    return font;
}

QFont questionFont(int pixels, QFont::Weight weight = QFont::Normal)
{
    auto font = Theme::font(1, weight);
    font.setPixelSize(pixels);
    return font;
}

/// Returns true if `text` contains a standalone number, as "every 2 s" does and "alertmanager-2" does not.
bool hasNumber(const QString& text)
{
    static const QRegularExpression number(QStringLiteral("(?<![\\w.-])\\d+(?:[.,]\\d+)?(?![\\w-])"));
    return number.match(text).hasMatch();
}

} // namespace

QuestionView::QuestionView(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void QuestionView::showQuestion(const AskedQuestion& question)
{
    m_question = question;
    update();
}

void QuestionView::setLetters(int pixels)
{
    m_pixels = pixels;
    update();
}

QuestionView::Layout QuestionView::laidOut(const QStringList& facts, int pixels) const
{
    Layout out{.pixels = pixels, .ask = {}, .facts = facts, .factBoxes = {}, .rows = {}};
    const QRectF whole(0, 0, width(), 10 * height() + 1);
    out.ask = QFontMetricsF(askedFont(pixels)).boundingRect(whole, questionWrap, m_question.ask);
    qreal y = out.ask.bottom() + partGap * pixels;
    const QFontMetricsF plain(questionFont(pixels)), strong(questionFont(pixels, QFont::DemiBold));
    for (const auto& fact : facts) {
        out.factBoxes << QRectF(0, y, width(), plain.boundingRect(whole, questionWrap, fact).height() + 1);
        y = out.factBoxes.last().bottom() + 0.15 * pixels;
    }
    y += facts.isEmpty() ? 0 : partGap * pixels;
    const qreal left = m_question.isNumber ? 0 : (letterBadge + badgeGap) * pixels;
    qreal wide = width() - left;
    if (m_question.hasVotes) { // place the bars directly beside the choices
        qreal widest = 0;
        for (const auto& choice : m_question.choices)
            widest = std::max(widest, strong.horizontalAdvance(m_question.shown(choice)) + pixels / 2.0);
        wide = std::min(widest, wide - barsWidth * pixels);
    }
    for (int i = 0; i < m_question.choices.size(); ++i) {
        const auto& choice = m_question.choices[i];
        const QRectF text = strong.boundingRect({0, 0, wide, whole.height()}, questionWrap, m_question.shown(choice));
        const QRectF box(left, y, wide, std::max(letterBadge * pixels, text.height()));
        out.rows.append({m_question.isNumber ? QString() : QString(QChar(u'A' + i)), choice, box});
        y = box.bottom() + rowGap * pixels;
    }
    out.bottom = y;
    return out;
}

QuestionView::Layout QuestionView::layout() const
{
    QStringList numbers;
    std::ranges::copy_if(m_question.facts, std::back_inserter(numbers), hasNumber);
    for (const auto& facts : {m_question.facts, numbers})
        if (auto tried = laidOut(facts, m_pixels); tried.bottom <= height())
            return tried;
    constexpr double shrink = 0.95, least = 0.5;
    auto tried = laidOut({}, m_pixels);
    double share = shrink;
    while (tried.bottom > height() && share > least) {
        tried = laidOut({}, int(m_pixels * share));
        share *= shrink;
    }
    return tried;
}

void QuestionView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), colors.canvas);
    const auto shown = layout();
    painter.translate(0, std::max(0.0, (height() - shown.bottom) / 3));
    painter.setPen(colors.text);
    painter.setFont(askedFont(shown.pixels));
    painter.drawText(shown.ask.adjusted(0, 0, 2, 2), questionWrap, m_question.ask);
    painter.setFont(questionFont(shown.pixels));
    painter.setPen(colors.muted);
    for (int i = 0; i < shown.facts.size(); ++i)
        painter.drawText(shown.factBoxes[i], questionWrap, shown.facts[i]);
    int most = 1;
    for (const auto& row : shown.rows)
        most = std::max(most, row.choice.votes);
    for (const auto& row : shown.rows)
        paintRow(painter, row, shown, most);
}

void QuestionView::paintRow(QPainter& painter, const Row& row, const Layout& layout, int most) const
{
    const auto& colors = Theme::instance().colors();
    const qreal pixels = layout.pixels, side = letterBadge * pixels;
    const auto& mark = row.choice.isRight ? colors.ok : colors.accent;
    if (!row.letter.isEmpty()) {
        const QRectF circle(0, row.box.center().y() - side / 2, side, side);
        painter.setPen(Qt::NoPen);
        painter.setBrush(mark);
        painter.drawEllipse(circle);
        painter.setFont(questionFont(layout.pixels, QFont::DemiBold));
        painter.setPen(colors.onAccent);
        const qreal inset = side * 0.24;
        if (row.choice.isRight)
            drawSymbol(painter, circle.adjusted(inset, inset, -inset, -inset), Symbol::Check, colors.onAccent);
        else
            painter.drawText(circle, Qt::AlignCenter, row.letter);
    }
    painter.setFont(questionFont(layout.pixels, QFont::DemiBold));
    painter.setPen(row.choice.isRight ? colors.ok : colors.text);
    painter.drawText(row.box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, m_question.shown(row.choice));
    if (!m_question.hasVotes)
        return;
    constexpr qreal numberWidth = 6.2;
    const qreal room = (barsWidth - numberWidth - 1) * pixels;
    const QRectF bar(row.box.right() + pixels, row.box.center().y() - voteHeight * pixels / 2,
        std::max(0.25 * pixels, room * row.choice.votes / most), voteHeight * pixels);
    painter.setPen(Qt::NoPen);
    painter.setBrush(row.choice.votes > 0 ? mark : colors.hairline);
    painter.drawRoundedRect(bar, pixels * 0.15, pixels * 0.15);
    painter.setPen(colors.muted);
    painter.setFont(questionFont(layout.pixels));
    painter.drawText(QRectF(bar.right() + 0.4 * pixels, row.box.top(), numberWidth * pixels, row.box.height()),
        Qt::AlignLeft | Qt::AlignVCenter, row.choice.votes == 1 ? tr("1 vote") : tr("%1 votes").arg(row.choice.votes));
}

} // namespace halab::app
