#include "gui/teach/present/projector_question_view.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"

#include <QPainter>
#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int questionTextFlags = Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap;
// Sizes as multiples of the body font's pixel size.
constexpr qreal headlineSize = 1.35, badgeSize = 1.5, badgeGap = 0.6, rowGap = 0.42, sectionGap = 0.75, barsWidth = 15,
                voteBarHeight = 0.75;

QFont questionHeadlineFont(int pixels)
{
    auto font = Theme::font(1, QFont::DemiBold);
    font.setPixelSize(int(headlineSize * pixels));
    return font;
}

QFont questionBodyFont(int pixels, QFont::Weight weight = QFont::Normal)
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

ProjectorQuestionView::ProjectorQuestionView(QWidget* parent)
    : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
}

void ProjectorQuestionView::showQuestion(const PresentedQuestion& question)
{
    m_question = question;
    update();
}

void ProjectorQuestionView::setFontPixelSize(int pixels)
{
    m_fontPixelSize = pixels;
    update();
}

ProjectorQuestionView::Layout ProjectorQuestionView::computeLayout(const QStringList& facts, int pixels) const
{
    Layout out{.fontPixelSize = pixels, .questionBox = {}, .facts = facts, .factBoxes = {}, .rows = {}};
    const QRectF bounds(0, 0, width(), 10 * height() + 1);
    out.questionBox =
        QFontMetricsF(questionHeadlineFont(pixels)).boundingRect(bounds, questionTextFlags, m_question.prompt);
    qreal y = out.questionBox.bottom() + sectionGap * pixels;
    const QFontMetricsF plain(questionBodyFont(pixels)), strong(questionBodyFont(pixels, QFont::DemiBold));
    for (const auto& fact : facts) {
        out.factBoxes << QRectF(0, y, width(), plain.boundingRect(bounds, questionTextFlags, fact).height() + 1);
        y = out.factBoxes.last().bottom() + 0.15 * pixels;
    }
    y += facts.isEmpty() ? 0 : sectionGap * pixels;
    const qreal left = m_question.isNumber ? 0 : (badgeSize + badgeGap) * pixels;
    qreal choiceWidth = width() - left;
    if (m_question.hasVotes) { // place the bars directly beside the choices
        qreal widest = 0;
        for (const auto& choice : m_question.choices)
            widest = std::max(widest, strong.horizontalAdvance(m_question.displayText(choice)) + pixels / 2.0);
        choiceWidth = std::min(widest, choiceWidth - barsWidth * pixels);
    }
    for (int i = 0; i < m_question.choices.size(); ++i) {
        const auto& choice = m_question.choices[i];
        const QRectF text = strong.boundingRect(
            {0, 0, choiceWidth, bounds.height()}, questionTextFlags, m_question.displayText(choice));
        const QRectF box(left, y, choiceWidth, std::max(badgeSize * pixels, text.height()));
        out.rows.append({m_question.isNumber ? QString() : QString(QChar(u'A' + i)), choice, box});
        y = box.bottom() + rowGap * pixels;
    }
    out.bottom = y;
    return out;
}

ProjectorQuestionView::Layout ProjectorQuestionView::layout() const
{
    QStringList factsWithNumbers;
    std::ranges::copy_if(m_question.facts, std::back_inserter(factsWithNumbers), hasNumber);
    for (const auto& facts : {m_question.facts, factsWithNumbers})
        if (auto candidate = computeLayout(facts, m_fontPixelSize); candidate.bottom <= height())
            return candidate;
    constexpr double shrinkFactor = 0.95, scaleMin = 0.5;
    auto candidate = computeLayout({}, m_fontPixelSize);
    double scale = shrinkFactor;
    while (candidate.bottom > height() && scale > scaleMin) {
        candidate = computeLayout({}, int(m_fontPixelSize * scale));
        scale *= shrinkFactor;
    }
    return candidate;
}

void ProjectorQuestionView::paintEvent(QPaintEvent* /*event*/)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), colors.canvas);
    const auto currentLayout = layout();
    painter.translate(0, std::max(0.0, (height() - currentLayout.bottom) / 3));
    painter.setPen(colors.text);
    painter.setFont(questionHeadlineFont(currentLayout.fontPixelSize));
    painter.drawText(currentLayout.questionBox.adjusted(0, 0, 2, 2), questionTextFlags, m_question.prompt);
    painter.setFont(questionBodyFont(currentLayout.fontPixelSize));
    painter.setPen(colors.muted);
    for (int i = 0; i < currentLayout.facts.size(); ++i)
        painter.drawText(currentLayout.factBoxes[i], questionTextFlags, currentLayout.facts[i]);
    int highestVoteCount = 1;
    for (const auto& row : currentLayout.rows)
        highestVoteCount = std::max(highestVoteCount, row.choice.votes);
    for (const auto& row : currentLayout.rows)
        paintRow(painter, row, currentLayout, highestVoteCount);
}

void ProjectorQuestionView::paintRow(
    QPainter& painter, const ChoiceRow& row, const Layout& layout, int highestVoteCount) const
{
    const auto& colors = Theme::instance().colors();
    const qreal pixels = layout.fontPixelSize, side = badgeSize * pixels;
    const auto& color = row.choice.isCorrect ? colors.ok : colors.accent;
    if (!row.letter.isEmpty()) {
        const QRectF circle(0, row.box.center().y() - side / 2, side, side);
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawEllipse(circle);
        painter.setFont(questionBodyFont(layout.fontPixelSize, QFont::DemiBold));
        painter.setPen(colors.onAccent);
        const qreal inset = side * 0.24;
        if (row.choice.isCorrect)
            drawSymbol(painter, circle.adjusted(inset, inset, -inset, -inset), Symbol::Check, colors.onAccent);
        else
            painter.drawText(circle, Qt::AlignCenter, row.letter);
    }
    painter.setFont(questionBodyFont(layout.fontPixelSize, QFont::DemiBold));
    painter.setPen(row.choice.isCorrect ? colors.ok : colors.text);
    painter.drawText(row.box, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, m_question.displayText(row.choice));
    if (!m_question.hasVotes)
        return;
    constexpr qreal numberWidth = 6.2;
    const qreal barWidthMax = (barsWidth - numberWidth - 1) * pixels;
    const QRectF bar(row.box.right() + pixels, row.box.center().y() - voteBarHeight * pixels / 2,
        std::max(0.25 * pixels, barWidthMax * row.choice.votes / highestVoteCount), voteBarHeight * pixels);
    painter.setPen(Qt::NoPen);
    painter.setBrush(row.choice.votes > 0 ? color : colors.hairline);
    painter.drawRoundedRect(bar, pixels * 0.15, pixels * 0.15);
    painter.setPen(colors.muted);
    painter.setFont(questionBodyFont(layout.fontPixelSize));
    painter.drawText(QRectF(bar.right() + 0.4 * pixels, row.box.top(), numberWidth * pixels, row.box.height()),
        Qt::AlignLeft | Qt::AlignVCenter, row.choice.votes == 1 ? tr("1 vote") : tr("%1 votes").arg(row.choice.votes));
}

} // namespace halab::app
