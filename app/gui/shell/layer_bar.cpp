#include "gui/shell/layer_bar.h"

#include "gui/kit/platform/keys.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/views/topology/topology_view.h"

#include <QHBoxLayout>
#include <QToolButton>

#include <array>

namespace halab::app {

LayerBar::LayerBar(TopologyView& topology, QWidget* parent)
    : QFrame(parent)
    , m_fire(makeButton(
          "fireAlert", tr("Fire an alert"), tr("Make the Prometheus servers send an alert (Ctrl+Shift+F)"), "toggle"))
    , m_weakSpots(makeButton(
          "weakSpots", tr("Weak spots"), tr("Mark each part whose failure loses or delays an alert"), "toggle"))
    , m_drill(
          makeButton("drill", tr("Drill…"), tr("Try each failure, and find the one that loses an alert (Ctrl+D)"), ""))
    , m_export(makeButton("exportCluster", tr("Export…"), tr("Write the files for real servers (Ctrl+Shift+S)"), ""))
{
    m_drill->setCheckable(false);
    m_export->setCheckable(false);
    setObjectName(QStringLiteral("canvasBar"));
    makeLayerToggles(topology);
    m_table = makeButton("table", tr("Table"), platformKeys(tr("Show the picture as a table (Ctrl+L)")), "chip");
    m_table->setAccessibleName(tr("Show as a table"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(12, 8, 12, 6);
    row->setSpacing(6);
    row->addWidget(m_fire);
    row->addWidget(m_weakSpots);
    row->addWidget(m_drill);
    row->addWidget(m_export);
    row->addStretch(1);
    for (auto* chip : m_layerToggles)
        row->addWidget(chip);
    row->addWidget(m_table);
    connect(&Theme::instance(), &Theme::changed, this, &LayerBar::applyTheme);
    applyTheme();
}

QToolButton* LayerBar::makeButton(const char* name, const QString& text, const QString& toolTip, const char* styleKind)
{
    auto* button = new QToolButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(text);
    button->setToolTip(toolTip);
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    button->setProperty("kind", styleKind);
    button->setCheckable(true);
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

void LayerBar::makeLayerToggles(TopologyView& topology)
{
    const std::array<std::tuple<lab::LinkLayer, const char*, QString, Glyph, qreal>, 4> layers{
        {{lab::LinkLayer::Scrape, "scrape", tr("scrapes"), Glyph::Scrape, 18},
            {lab::LinkLayer::Gossip, "gossip", tr("gossip"), Glyph::Membership, 20},
            {lab::LinkLayer::Alert, "alert", tr("alerts"), Glyph::AlertFiring, 12},
            {lab::LinkLayer::Notification, "notification", tr("notifications"), Glyph::NotificationFiring, 13}}};
    for (const auto& [layer, name, title, glyph, size] : layers) {
        auto* chip = makeButton(name, title, tr("Show or hide: %1").arg(title), "chip");
        chip->setObjectName(QStringLiteral("layer:") + QString::fromLatin1(name));
        chip->setAccessibleName(tr("Show %1").arg(title));
        chip->setProperty("meaning", QString::fromLatin1(name));
        chip->setChecked(true);
        connect(chip, &QToolButton::toggled, &topology, [&topology, layer = layer](bool on) {
            topology.setLayerVisible(layer, on);
            if (layer == lab::LinkLayer::Scrape) // remote write carries samples too
                topology.setLayerVisible(lab::LinkLayer::Write, on);
        });
        const auto paintIcon = [chip, glyph = glyph, size = size] { chip->setIcon(glyphIcon(glyph, size)); };
        connect(&Theme::instance(), &Theme::changed, chip, paintIcon);
        paintIcon();
        m_layerToggles << chip;
    }
}

void LayerBar::setCluster(bool isCluster)
{
    m_fire->setVisible(isCluster);
    updateLayout();
}

void LayerBar::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateLayout();
}

/// Reduces the toggles to icons if their texts do not fit; the tooltips still name them. If the bar is still too wide,
/// hides the buttons for the export, the drill and the weak spots, which are also in the menu.
void LayerBar::updateLayout()
{
    const auto setToggleStyle = [this](Qt::ToolButtonStyle style) {
        for (auto* chip : m_layerToggles)
            chip->setToolButtonStyle(style);
    };
    for (auto* button : {m_weakSpots, m_drill, m_export})
        button->setVisible(!m_fire->isHidden());
    setToggleStyle(Qt::ToolButtonTextBesideIcon);
    if (layout()->minimumSize().width() > width())
        setToggleStyle(Qt::ToolButtonIconOnly);
    for (auto* button : {m_export, m_drill, m_weakSpots})
        if (layout()->minimumSize().width() > width())
            button->hide();
}

void LayerBar::applyTheme()
{
    m_fire->setIcon(glyphIcon(Glyph::AlertFiring, 12));
    m_table->setIcon(symbolIcon(Symbol::Table, Theme::instance().colors().muted));
}

} // namespace halab::app
