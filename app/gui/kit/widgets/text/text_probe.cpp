#include "gui/kit/widgets/text/text_probe.h"

#include <utility>

namespace halab::app {

namespace {

class TextProbeEngine final : public QPaintEngine {
public:
    explicit TextProbeEngine(TextProbe::Callback onText)
        : QPaintEngine(QPaintEngine::AllFeatures)
        , m_onText(std::move(onText))
    {
    }

    bool begin(QPaintDevice* /*device*/) override { return true; }
    bool end() override { return true; }
    Type type() const override { return User; }
    void updateState(const QPaintEngineState& /*state*/) override { }
    void drawPixmap(const QRectF& /*to*/, const QPixmap& /*pixmap*/, const QRectF& /*from*/) override { }
    void drawImage(const QRectF& /*to*/, const QImage& /*image*/, const QRectF& /*from*/,
        Qt::ImageConversionFlags /*flags*/) override
    {
    }
    void drawPath(const QPainterPath& /*path*/) override { }
    void drawPolygon(const QPointF* /*points*/, int /*pointCount*/, PolygonDrawMode /*mode*/) override { }

    void drawTextItem(const QPointF& at, const QTextItem& item) override { m_onText(*painter(), at, item); }

private:
    TextProbe::Callback m_onText;
};

} // namespace

TextProbe::TextProbe(const QPaintDevice& model, Callback onText)
    : m_model(model)
    , m_engine(std::make_unique<TextProbeEngine>(std::move(onText)))
{
}

int TextProbe::metric(PaintDeviceMetric metric) const
{
    switch (metric) {
    case PdmWidth:
        return m_model.width();
    case PdmHeight:
        return m_model.height();
    case PdmWidthMM:
        return m_model.widthMM();
    case PdmHeightMM:
        return m_model.heightMM();
    case PdmDpiX:
    case PdmDpiY:
    case PdmPhysicalDpiX:
    case PdmPhysicalDpiY:
        return m_model.logicalDpiX();
    case PdmDevicePixelRatio:
        return 1;
    case PdmDepth:
        return 32;
    default:
        return QPaintDevice::metric(metric);
    }
}

} // namespace halab::app
