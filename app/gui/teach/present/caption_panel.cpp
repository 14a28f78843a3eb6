#include "gui/teach/present/caption_panel.h"

#include "classroom/vote_bars.h"
#include "common/plain_text.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

constexpr int captionTextFlags = int(Qt::AlignLeft | Qt::AlignTop) | Qt::TextWordWrap | Qt::TextDontClip;
// All in em.
constexpr qreal captionSideMargin = 1.5, captionTopMargin = 0.75, captionBottomMargin = 0.55, captionGap = 0.2;
constexpr qreal captionPanelHeightMin = 7, captionCornerWidth = 4.6, captionBadgeWidth = 1.7, captionVotesWidth = 2.4;

const QColor captionGround(0x10, 0x24, 0x38), captionInk(0xff, 0xff, 0xff), captionLeadInk(0xb4, 0xcf, 0xec),
    captionCorrectInk(0x8c, 0xe9, 0xb0);

} // namespace

SceneTexts sceneTextsOf(const SceneFrame& frame)
{
    const auto& scene = frame.scene;
    const auto plain = [](const std::string& text) { return keepFlagsAndUnitsIntact(labTextAsLine(text)); };
    SceneTexts out{.lead = plain(scene.lead), .caption = plain(scene.caption), .details = plain(scene.details)};
    const auto& question = frame.question();
    if (frame.outcome >= 0)
        out = {.caption = plain(question.prompt), .details = plain(question.reason)};
    std::map<std::string, int> tally;
    for (auto vote = frame.votes.cbegin(); vote != frame.votes.cend(); ++vote)
        tally[vote.key().toStdString()] = vote.value();
    const bool showsAll = scene.kind == lab::Scene::Kind::Question || frame.outcome >= 0;
    char16_t letter = u'A';
    for (const auto& bar : classroom::groupVotes(makePollQuestion(question), tally)) {
        if (showsAll || bar.isRight)
            out.choices.append({.letter = question.isNumber ? QString() : QString(QChar(letter)),
                .text = sanitizeLine(bar.label),
                .votes = tally.empty() ? -1 : bar.count,
                .isCorrect = bar.isRight});
        ++letter;
    }
    return out;
}

CaptionPanel::CaptionPanel(QWidget* parent)
    : QWidget(parent)
{
    setAttribute(Qt::WA_OpaquePaintEvent);
}

void CaptionPanel::setTexts(SceneTexts texts)
{
    m_texts = std::move(texts);
    m_blocks.clear();
}

void CaptionPanel::setCornerText(const QString& text)
{
    if (std::exchange(m_cornerText, text) != text)
        update();
}

void CaptionPanel::setProgress(int step, int stepCount)
{
    m_step = step;
    m_stepCount = stepCount;
    update();
}

QFont CaptionPanel::fontOf(qreal scale, QFont::Weight weight) const
{
    auto font = Theme::font(1, weight);
    font.setPixelSize(std::max(1, qRound(scale * m_em)));
    return font;
}

/// Places all texts from the top down, and returns the height that they need.
qreal CaptionPanel::placeBlocks(int width, qreal captionScale, int columnCount)
{
    m_blocks.clear();
    const qreal left = captionSideMargin * m_em, fullWidth = width - 2 * left;
    qreal y = captionTopMargin * m_em;
    const auto place = [&](Block::Role role, const QString& text, const QFont& font) {
        if (text.isEmpty())
            return;
        const QRectF area(left, y, fullWidth - (m_blocks.isEmpty() ? captionCornerWidth * m_em : 0), 1e6);
        const qreal height = QFontMetricsF(font).boundingRect(area, captionTextFlags, text).height();
        m_blocks.append(
            {.role = role, .text = text, .font = font, .box = {area.topLeft(), QSizeF(area.width(), height)}});
        y += height + captionGap * m_em;
    };
    place(Block::Role::Lead, m_texts.lead, fontOf(1, QFont::Normal));
    place(Block::Role::Caption, m_texts.caption, fontOf(captionScale, QFont::DemiBold));
    y = placeChoices(y, fullWidth, columnCount);
    place(Block::Role::Lead, m_texts.details, fontOf(1, QFont::Normal));
    return y + (captionBottomMargin - captionGap) * m_em;
}

/// Places the choices row by row, and returns where they end.
qreal CaptionPanel::placeChoices(qreal top, qreal width, int columnCount)
{
    const auto font = fontOf(1, QFont::Normal);
    const qreal columnWidth = width / columnCount;
    qreal bottom = top;
    for (qsizetype i = 0; i < m_texts.choices.size(); ++i) {
        const auto& choice = m_texts.choices[i];
        const auto column = qreal(i % columnCount);
        top = column == 0 ? bottom : top;
        const qreal reserved = (captionBadgeWidth + (choice.votes < 0 ? 0.4 : captionVotesWidth)) * m_em;
        QRectF box(
            (captionSideMargin + captionBadgeWidth) * m_em + column * columnWidth, top, columnWidth - reserved, 1e6);
        const auto text = addBreakHints(choice.text);
        box.setHeight(QFontMetricsF(font).boundingRect(box, captionTextFlags, text).height());
        m_blocks.append({.role = Block::Role::Choice, .text = text, .font = font, .box = box, .choice = i});
        bottom = std::max(bottom, box.bottom() + captionGap * m_em);
    }
    return bottom;
}

int CaptionPanel::layOut(int width, qreal fontPixels, int heightMax)
{
    constexpr qreal smallestCaptionScale = 1.17, shrinkFactor = 0.95, fontPixelsMin = 4;
    qreal height = 0;
    for (m_em = fontPixels;; m_em *= shrinkFactor) {
        int bestColumnCount = 1;
        for (int count = 2; count <= 4 && m_texts.choices.size() > count + 1; count *= 2)
            if (placeBlocks(width, smallestCaptionScale, count) <
                placeBlocks(width, smallestCaptionScale, bestColumnCount))
                bestColumnCount = count;
        for (const qreal scale : {1.6, 1.42, 1.3, smallestCaptionScale}) {
            height = placeBlocks(width, scale, bestColumnCount);
            if (height <= captionPanelHeightMin * m_em)
                break;
        }
        if (height <= heightMax || m_em < fontPixelsMin)
            break;
    }
    update();
    return std::min(heightMax, int(std::ceil(std::max(height, captionPanelHeightMin * m_em))));
}

void CaptionPanel::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(rect(), captionGround);
    paintProgress(painter);
    painter.setFont(fontOf(1, QFont::Normal));
    painter.setPen(captionLeadInk);
    painter.drawText(QRectF(0, captionTopMargin * m_em, width() - captionSideMargin * m_em, 2 * m_em),
        Qt::AlignRight | Qt::AlignTop, m_cornerText);
    for (const auto& block : std::as_const(m_blocks)) {
        const bool isChoice = block.role == Block::Role::Choice;
        if (isChoice)
            paintChoiceMarks(painter, block);
        painter.setFont(block.font);
        painter.setPen(block.role == Block::Role::Lead                ? captionLeadInk
                : isChoice && m_texts.choices[block.choice].isCorrect ? captionCorrectInk
                                                                      : captionInk);
        painter.drawText(block.box, captionTextFlags, block.text);
    }
}

/// Paints a choice's letter or tick, and its votes as a bar with their number.
void CaptionPanel::paintChoiceMarks(QPainter& painter, const Block& block) const
{
    const auto& choice = m_texts.choices[block.choice];
    const qreal lineHeight = QFontMetricsF(block.font).height();
    const QRectF badge(block.box.left() - captionBadgeWidth * m_em, block.box.top(), lineHeight, lineHeight);
    painter.setFont(fontOf(1, QFont::Bold));
    painter.setPen(captionLeadInk);
    if (choice.isCorrect)
        drawSymbol(painter, badge, Symbol::Check, captionCorrectInk);
    else
        painter.drawText(badge, Qt::AlignCenter, choice.letter);
    if (choice.votes < 0)
        return;
    const int most = std::max(1, std::ranges::max(m_texts.choices, {}, &SceneTexts::Choice::votes).votes);
    QRectF bar = block.box.adjusted(-m_em / 4, 0, 0, 0);
    // The track joins the number to its own choice, and not to the next column.
    painter.fillRect(bar.adjusted(0, 0, (captionVotesWidth - 0.4) * m_em, 0), captionGround.lighter(150));
    bar.setWidth(bar.width() * choice.votes / most);
    painter.fillRect(bar, captionGround.lighter(220));
    painter.setPen(captionInk);
    painter.drawText(QRectF(block.box.right(), block.box.top(), (captionVotesWidth - 0.8) * m_em, lineHeight),
        Qt::AlignRight | Qt::AlignVCenter, QString::number(choice.votes));
}

void CaptionPanel::paintProgress(QPainter& painter) const
{
    for (int step = 0; step < m_stepCount; ++step) {
        const qreal segment = qreal(width()) / m_stepCount, gap = step + 1 < m_stepCount ? m_em / 6 : 0;
        painter.fillRect(QRectF(step * segment, 0, segment - gap, m_em / 4),
            step <= m_step ? Theme::instance().colors().accent.lighter(170) : captionGround.lighter(180));
    }
}

} // namespace halab::app
