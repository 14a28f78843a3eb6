#include "gui/shell/layer_actions.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/views/topology/topology_view.h"

#include <QAction>
#include <QCoreApplication>

#include <array>

namespace halab::app {

namespace {

struct LayerText {
    Q_DECLARE_TR_FUNCTIONS(LayerText)
};

} // namespace

QList<QAction*> makeLayerActions(TopologyView& topology)
{
    const std::array<std::tuple<lab::LinkLayer, QString, Glyph, qreal>, 4> layers{
        {{lab::LinkLayer::Scrape, LayerText::tr("scrapes"), Glyph::Scrape, 18},
            {lab::LinkLayer::Gossip, LayerText::tr("gossip"), Glyph::Membership, 20},
            {lab::LinkLayer::Alert, LayerText::tr("alerts"), Glyph::AlertFiring, 12},
            {lab::LinkLayer::Notification, LayerText::tr("notifications"), Glyph::NotificationFiring, 13}}};
    QList<QAction*> out;
    for (const auto& [layer, title, glyph, size] : layers) {
        auto* action = new QAction(sanitizeLabel(LayerText::tr("Show %1").arg(title)), &topology);
        action->setCheckable(true);
        action->setChecked(true);
        QObject::connect(action, &QAction::toggled, &topology, [&topology, layer = layer](bool on) {
            topology.setLayerVisible(layer, on);
            if (layer == lab::LinkLayer::Scrape) // remote write carries samples too
                topology.setLayerVisible(lab::LinkLayer::Write, on);
        });
        const auto paintIcon = [action, glyph = glyph, size = size] { action->setIcon(glyphIcon(glyph, size)); };
        QObject::connect(&Theme::instance(), &Theme::changed, action, paintIcon);
        paintIcon();
        out << action;
    }
    return out;
}

} // namespace halab::app
