#include "gui/kit/theme/text_width.h"

#include <QCache>
#include <QFontMetricsF>
#include <QGuiApplication>
#include <QPaintEngine>
#include <QPainter>
#include <QPointer>
#include <QStaticText>

#include <utility>

namespace halab::app {

namespace {

struct ShapedText {
    QSizeF size;
    QStaticText glyphs; ///< Qt lays them out when they are first drawn.
};

/// Caches shaped texts by font and text. It is a QObject so that the application can own it: Qt requires all fonts to
/// be destroyed before the application.
class ShapedTextCache : public QObject {
public:
    using QObject::QObject;

    static ShapedTextCache& instance()
    {
        static QPointer<ShapedTextCache> cache;
        if (!cache)
            cache = new ShapedTextCache(qGuiApp);
        return *cache;
    }

    ShapedText find(const QFont& font, const QString& text)
    {
        const std::pair key{font, text};
        if (const auto* known = m_texts.object(key))
            return *known;
        const QFontMetricsF metrics(font);
        ShapedText shaped{.size = {metrics.horizontalAdvance(text), metrics.height()}, .glyphs = QStaticText(text)};
        shaped.glyphs.setTextFormat(Qt::PlainText);
        m_texts.insert(key, new ShapedText(shaped), entryCost + text.size());
        return shaped;
    }

private:
    /// QCache evicts entries when their total cost exceeds `costMax`. An entry costs `entryCost` plus its text length.
    static constexpr qsizetype entryCost = 64, costMax = 500'000;
    QCache<std::pair<QFont, QString>, ShapedText> m_texts{costMax};
};

} // namespace

qreal cachedTextWidth(const QFont& font, const QString& text)
{
    return ShapedTextCache::instance().find(font, text).size.width();
}

QString elidedText(const QString& text, const QFont& font, Qt::TextElideMode mode, qreal width)
{
    return cachedTextWidth(font, text) <= width ? text : QFontMetricsF(font).elidedText(text, mode, width);
}

void drawCachedText(QPainter& painter, const QRectF& box, Qt::Alignment align, const QString& text)
{
    const auto shaped = ShapedTextCache::instance().find(painter.font(), text);
    // QStaticText cannot clip, and the cached size is right only for one line on the screen, not in a PDF.
    if (painter.paintEngine()->type() != QPaintEngine::Raster || shaped.size.width() > box.width() ||
        text.contains(u'\n'))
        return painter.drawText(box, int(align | Qt::AlignVCenter), text);
    QRectF line(box.topLeft(), shaped.size);
    line.moveCenter(box.center());
    if (align.testFlag(Qt::AlignRight))
        line.moveRight(box.right());
    else if (!align.testFlag(Qt::AlignHCenter))
        line.moveLeft(box.left());
    painter.drawStaticText(line.topLeft(), shaped.glyphs);
}

} // namespace halab::app
