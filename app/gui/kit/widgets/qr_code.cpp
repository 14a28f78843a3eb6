#include "gui/kit/widgets/qr_code.h"

#include <QPainter>

#include <algorithm>
#include <utility>

#ifdef HALAB_HAS_QRCODEGEN
#include <qrcodegen.hpp>
#endif

namespace halab::app {

namespace {

QImage encodeQrCode([[maybe_unused]] const QByteArray& text)
{
#ifdef HALAB_HAS_QRCODEGEN
    constexpr int quietZone = 4, bytesMax = 1000; // the library throws from 2332 bytes on
    if (text.isEmpty() || text.size() > bytesMax)
        return {};
    const auto code = qrcodegen::QrCode::encodeText(text.constData(), qrcodegen::QrCode::Ecc::MEDIUM);
    const int side = code.getSize() + 2 * quietZone;
    QImage image(side, side, QImage::Format_RGB32);
    for (int y = 0; y < side; ++y)
        for (int x = 0; x < side; ++x)
            image.setPixelColor(x, y, code.getModule(x - quietZone, y - quietZone) ? Qt::black : Qt::white);
    return image;
#else
    return {};
#endif
}

} // namespace

void QrCodeView::setText(const QString& text)
{
    if (std::exchange(m_text, text) == text)
        return;
    m_modules = encodeQrCode(text.toUtf8());
    update();
}

void QrCodeView::paintEvent(QPaintEvent* /*event*/)
{
    if (!hasCode())
        return;
    // All modules get the same whole number of pixels.
    const int side = std::max(1, std::min(width(), height()) / m_modules.width()) * m_modules.width();
    QPainter(this).drawImage(QRect((width() - side) / 2, (height() - side) / 2, side, side), m_modules);
}

} // namespace halab::app
