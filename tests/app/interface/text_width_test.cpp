// Tests the cache of shaped texts.

#include "gui/kit/theme/text_width.h"
#include "gui/kit/theme/theme.h"
#include "support/registry.h"

#include <QFontMetricsF>
#include <QImage>
#include <QPainter>

class TextWidthTest : public QObject {
    Q_OBJECT

    /// Returns the bounds of the pixels that `draw` paints.
    static QRect paintedBounds(const std::function<void(QPainter&)>& draw)
    {
        QImage image(300, 60, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        painter.setFont(halab::app::Theme::font());
        draw(painter);
        QRect bounds;
        for (int y = 0; y < image.height(); ++y)
            for (int x = 0; x < image.width(); ++x)
                if (qGray(image.pixel(x, y)) < 128)
                    bounds |= QRect(x, y, 1, 1);
        return bounds;
    }

private Q_SLOTS:
    /// Markup must stay text, and a text that is too long must be clipped.
    static void drawsLikeDrawText()
    {
        const QRectF box(20, 10, 200, 40);
        for (const QString& text : {QString("ready"), QString("<b>big</b> &amp; <br>"), QString(60, u'W')}) {
            for (const auto align : {Qt::AlignLeft, Qt::AlignHCenter, Qt::AlignRight}) {
                const QRect expected = paintedBounds(
                    [&](QPainter& painter) { painter.drawText(box, int(align | Qt::AlignVCenter), text); });
                const QRect actual =
                    paintedBounds([&](QPainter& painter) { halab::app::drawCachedText(painter, box, align, text); });
                const QMargins rounding(1, 1, 1, 1);
                QVERIFY2(
                    (expected + rounding).contains(actual) && (actual + rounding).contains(expected), qPrintable(text));
            }
        }
    }

    static void equalsMeasuredWidthForEachFontAndText()
    {
        using halab::app::Theme;
        const QFont fonts[] = {Theme::font(), Theme::font(2), Theme::font(1, QFont::Bold), Theme::mono()};
        for (int pass = 0; pass < 2; ++pass) // the second pass reads the cache
            for (const auto& font : fonts)
                for (const QString text : {"", "iii", "WWW", "ready, 2 of 2 peers"})
                    QCOMPARE(halab::app::cachedTextWidth(font, text), QFontMetricsF(font).horizontalAdvance(text));
    }
};

HALAB_TEST(TextWidthTest, "text_width")
#include "text_width_test.moc"
