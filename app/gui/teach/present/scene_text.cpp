#include "gui/teach/present/scene_text.h"

#include "base/i18n.h"
#include "base/text.h"
#include "common/plain_text.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int sceneTextFlags = int(Qt::AlignLeft | Qt::AlignTop) | Qt::TextWordWrap | Qt::TextDontClip;

QString sceneLineColorName(lab::SceneLine::Kind kind)
{
    using enum lab::SceneLine::Kind;
    return QLatin1String(kind == Added ? "ok" : kind == Removed ? "alert" : kind == Marked ? "pending" : "");
}

} // namespace

void SceneText::showScene(const PlayedScene& played, const QStringList& remarks)
{
    constexpr std::size_t boldBytesMax = 160, linesMax = 100;
    const auto plain = [](const std::string& text) { return keepFlagsAndUnitsIntact(labTextAsLine(text)); };
    const auto& scene = played.scene;
    m_subject = scene.subject;
    m_paragraphs.clear();
    for (const auto& line : splitAt(scene.headline, '\n'))
        if (!line.empty())
            m_paragraphs.append({.text = plain(line), .isBold = scene.headline.size() <= boldBytesMax});
    if (m_subject == lab::SceneSubject::Trials)
        m_paragraphs.append({.text = sanitizeLine(I18n::tr("Tried in a copy of the cluster")), .isBold = true});
    for (const auto& [title, finding] : listEntriesOf(played))
        m_paragraphs.append({.text = plain(finding.empty() ? title : title + ": " + finding),
            .colorName = QLatin1String(scene.step < 0 ? ""
                    : finding.empty()                 ? "ok"
                                                      : "alert")});
    for (const auto& line : scene.lines) {
        const auto indent = std::min(line.text.find_first_not_of(' '), line.text.size());
        m_paragraphs.append({.text = sanitizeLine(line.text.substr(indent) + line.comment),
            .sign = lineSignOf(line) + QString(qsizetype(indent), u' '),
            .colorName = sceneLineColorName(line.kind),
            .isBold = line.kind == lab::SceneLine::Kind::Heading});
    }
    for (const auto& remark : remarks)
        m_paragraphs.append({.text = remark, .isRemark = true});
    m_paragraphs = m_paragraphs.mid(0, linesMax);
    update();
}

void SceneText::setFontPixels(qreal pixels)
{
    m_fontPixels = pixels;
    update();
}

QFont SceneText::fontOf(const Paragraph& paragraph, int pixels) const
{
    auto font = paragraph.isBold               ? Theme::font(1, QFont::Bold)
        : m_subject == lab::SceneSubject::File ? Theme::mono(1)
                                               : Theme::font();
    font.setPixelSize(paragraph.isRemark ? std::max(1, pixels * 2 / 3) : pixels);
    return font;
}

QList<QRectF> SceneText::placeParagraphs(int pixels) const
{
    constexpr qreal indentEm = 1.6, gapEm = 0.4, lineGapEm = 0.1;
    const bool isFile = m_subject == lab::SceneSubject::File;
    QList<QRectF> boxes;
    for (const auto& paragraph : m_paragraphs) {
        const QFontMetricsF metrics(fontOf(paragraph, pixels));
        const qreal left = isFile ? metrics.horizontalAdvance(paragraph.sign) + gapEm * pixels : indentEm * pixels;
        const qreal gap = (isFile && !paragraph.isBold ? lineGapEm : gapEm) * pixels;
        const QRectF area(left, boxes.isEmpty() ? 0 : boxes.last().bottom() + gap,
            width() - (m_subject == lab::SceneSubject::Title ? 2 : 1) * left, 1e6);
        const auto size = metrics.boundingRect(area, sceneTextFlags, paragraph.text).size();
        boxes << QRectF(area.topLeft(), size.expandedTo({area.width(), 0}));
    }
    return boxes;
}

/// A file's line wraps only at the smallest font.
bool SceneText::fits(int pixels) const
{
    const bool mayWrap = m_subject != lab::SceneSubject::File || pixels <= qRound(m_fontPixels);
    return std::ranges::all_of(placeParagraphs(pixels), [&](const QRectF& box) {
        return box.bottom() <= height() && box.right() <= width() + 1 && (mayWrap || box.height() < 2 * pixels);
    });
}

/// Paints the symbol of a list's entry, or the background and the sign of a file's line.
void SceneText::paintMargin(QPainter& painter, const Paragraph& paragraph, const QRectF& box) const
{
    const auto& theme = Theme::instance();
    const QColor color = theme.meaning(paragraph.colorName);
    const qreal side = QFontMetricsF(painter.font()).height();
    if (m_subject != lab::SceneSubject::File)
        return drawSymbol(
            painter, {0, box.top(), side, side}, paragraph.colorName == u"ok" ? Symbol::Check : Symbol::Cross, color);
    const QRectF line(0, box.top(), width(), box.height());
    painter.fillRect(line.adjusted(0, -side / 20, 0, side / 20), theme.soft(color));
    painter.setPen(theme.readable(color, theme.soft(color)));
    painter.drawText(line.adjusted(side / 3, 0, 0, 0), sceneTextFlags, paragraph.sign.trimmed());
}

void SceneText::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal headlineScale = 2.4, textScale = 1.34;
    if (m_paragraphs.isEmpty())
        return;
    const bool isHeadline = m_subject == lab::SceneSubject::Title && m_paragraphs.first().isBold;
    int pixels = std::max(1, int((isHeadline ? headlineScale : textScale) * m_fontPixels));
    while (pixels > 1 && !fits(pixels))
        --pixels;
    const auto boxes = placeParagraphs(pixels);
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(0, (height() - boxes.last().bottom()) / 2);
    for (qsizetype i = 0; i < boxes.size(); ++i) {
        const auto& paragraph = m_paragraphs[i];
        painter.setFont(fontOf(paragraph, pixels));
        if (!paragraph.colorName.isEmpty())
            paintMargin(painter, paragraph, boxes[i]);
        painter.setPen(!paragraph.sign.isEmpty() && paragraph.colorName.isEmpty() ? colors.muted : colors.text);
        painter.drawText(boxes[i], sceneTextFlags, paragraph.text);
    }
}

} // namespace halab::app
