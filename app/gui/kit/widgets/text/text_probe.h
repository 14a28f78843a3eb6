#pragma once

#include <QPaintDevice>
#include <QPaintEngine>

#include <functional>
#include <memory>

namespace halab::app {

/// A paint device that reports each run of text that is painted on it, and discards all other drawing. Rendering a
/// widget into it also reveals the texts of custom-drawn views.
class TextProbe : public QPaintDevice {
public:
    using Callback = std::function<void(const QPainter& painter, const QPointF& baseline, const QTextItem& item)>;

    /// Takes the size and the resolution of `model`, which must outlive the probe.
    TextProbe(const QPaintDevice& model, Callback onText);
    QPaintEngine* paintEngine() const override { return m_engine.get(); }

protected:
    int metric(PaintDeviceMetric metric) const override;

private:
    const QPaintDevice& m_model;
    std::unique_ptr<QPaintEngine> m_engine;
};

} // namespace halab::app
