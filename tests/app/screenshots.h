#pragma once

// Pictures of the window's states, for people to look at: build/PRESET/screenshots/NAME.png.

#include "app/waiting.h"

#include <QDir>
#include <QFile>
#include <QPixmap>
#include <QTest>
#include <QWidget>
#include <QtEndian>

#include <zlib.h>

namespace halab::test {

/// The same picture as Qt writes, in less time: Qt tries five filters on each row, and tests write a thousand pictures.
inline QByteArray quickPng(const QImage& picture)
{
    const auto number = [](qsizetype value) {
        QByteArray bytes(4, '\0');
        qToBigEndian(quint32(value), bytes.data());
        return bytes;
    };
    const auto chunk = [&](const char* type, const QByteArray& data) -> QByteArray {
        const QByteArray body = type + data;
        const auto sum = crc32(0, reinterpret_cast<const Bytef*>(body.constData()), uInt(body.size()));
        return number(data.size()) + body + number(qsizetype(sum));
    };
    const auto image = picture.convertToFormat(QImage::Format_RGB888);
    const auto rowBytes = qsizetype{3} * image.width();
    QByteArray rows;
    rows.reserve((rowBytes + 1) * image.height());
    for (int y = 0; y < image.height(); ++y)
        rows.append('\0').append(reinterpret_cast<const char*>(image.constScanLine(y)), rowBytes); // no filter
    const QByteArray head = number(image.width()) + number(image.height()) + QByteArray::fromHex("0802000000"); // RGB
    const auto packed = qCompress(rows, 1).mid(4); // without the length that Qt puts first
    return "\x89PNG\r\n\x1a\n" + chunk("IHDR", head) + chunk("IDAT", packed) + chunk("IEND", {});
}

inline void saveScreenshot(QWidget& widget, const QString& name)
{
    const auto folder = qEnvironmentVariable("HALAB_SCREENSHOTS", QStringLiteral("screenshots"));
    QDir().mkpath(folder);
    waitForStableLayout();
    const auto image = widget.grab().toImage();
    QVERIFY2(!image.isNull(), "there is no picture");
    const auto bytes = quickPng(image);
    QFile file(folder + u'/' + name + QStringLiteral(".png"));
    QVERIFY2(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size(), "the picture could not be written");
}

} // namespace halab::test
