#include "gui/operate/cluster/build_card.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/controls/stepper.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/text_scaling.h"
#include "gui/operate/cluster/cluster_start.h"
#include "gui/operate/cluster/kind_label.h"
#include "gui/views/topology/topology_view.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int nodesPerKindMax = 9;

QString explainPrometheusCount(int count)
{
    return count == 1 ? BuildCard::tr("If it fails, nothing is monitored.")
        : count == 2  ? BuildCard::tr("If one fails, the other keeps monitoring.")
                      : BuildCard::tr("One running Prometheus is enough.");
}

QString explainAlertmanagerCount(int count)
{
    return count == 1 ? BuildCard::tr("If it fails, nobody is notified.")
                      : BuildCard::tr("One running Alertmanager is enough.");
}

QString explainTargetCount(int count)
{
    return count == 1 ? BuildCard::tr("Stop it to make an alert fire.")
                      : BuildCard::tr("Stop one to make an alert fire.");
}

QString explainPlacement(const convert::ClusterCounts& counts)
{
    if (counts.machines == 1)
        return BuildCard::tr("If the machine fails, all servers fail.");
    if (std::min(counts.prometheus, counts.alertmanagers) == 1)
        return BuildCard::tr("A single server fails with its machine.");
    return counts.zones == 1 ? BuildCard::tr("If one machine fails, one server of each kind is left.")
                             : BuildCard::tr("If one zone fails, one server of each kind is left.");
}

} // namespace

BuildCard::BuildCard(QWidget* parent)
    : QFrame(parent)
{
    setObjectName(QStringLiteral("buildCard"));
    setProperty("card", "true");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(1, 18, 1, 18);
    column->setSpacing(0);
    auto* header = new QVBoxLayout;
    header->setContentsMargins(24, 0, 24, 14);
    header->setSpacing(3);
    m_title = new QLabel(tr("Build a cluster"), this);
    auto* description = makePlainLabel(
        tr("It comes with a working configuration. You can add nodes and draw links while it runs."), "muted", this);
    header->addWidget(m_title);
    header->addWidget(description);
    column->addLayout(header);
    column->addWidget(makeHairline(this));
    m_preview = new TopologyView(this);
    m_preview->setObjectName(QStringLiteral("clusterPreview"));
    m_preview->setPreviewMode(true);
    column->addWidget(m_preview, 1);
    column->addWidget(makeHairline(this));

    m_footer = new QWidget(this);
    m_countsLayout = new QHBoxLayout(m_footer);
    m_countsLayout->setContentsMargins(24, 16, 24, 0);
    m_countsLayout->setSpacing(16);
    m_countsLayout->addWidget(makeCountControls(m_prometheus, lab::NodeKind::Prometheus, m_counts.prometheus), 1);
    m_countsLayout->addWidget(
        makeCountControls(m_alertmanagers, lab::NodeKind::Alertmanager, m_counts.alertmanagers), 1);
    m_countsLayout->addWidget(makeCountControls(m_targets, lab::NodeKind::Target, m_counts.targets), 1);
    auto* startLayout = new QVBoxLayout;
    startLayout->setSpacing(8);
    m_startButton = makePushButton(m_footer, "startCluster", tr("Start cluster"));
    m_startButton->setProperty("kind", "primary");
    auto* startEmpty = makePushButton(m_footer, "startEmpty", tr("Start empty"));
    startEmpty->setToolTip(tr("Opens an empty canvas, on which you add the nodes and draw their links."));
    connect(startEmpty, &QPushButton::clicked, this, &BuildCard::emptyStartRequested);
    startLayout->addStretch(1);
    startLayout->addWidget(m_startButton);
    startLayout->addWidget(startEmpty);
    startLayout->addStretch(1);
    m_countsLayout->addLayout(startLayout);
    column->addWidget(m_footer);
    column->addWidget(makePlacementControls());
    setTabOrder(m_targets.stepper, m_machines);
    setTabOrder(m_machines, m_zones);
    setTabOrder(m_zones, m_startButton);
    setTabOrder(m_startButton, startEmpty);
    connect(m_startButton, &QPushButton::clicked, this, &BuildCard::startRequested);
    connect(&Theme::instance(), &Theme::changed, this, &BuildCard::applyTheme);
    applyTheme();
    onCountsChanged();
}

QWidget* BuildCard::makeCountControls(CountControls& controls, lab::NodeKind nodeKind, int& count)
{
    const auto name = nodeKindPluralLabel(nodeKind);
    auto* box = new QWidget(m_footer);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    auto* header = new QHBoxLayout;
    header->setSpacing(8);
    controls.icon = new QLabel(box);
    controls.icon->setProperty("node", int(nodeKind));
    controls.name = new QLabel(name, box);
    header->addWidget(controls.icon);
    header->addWidget(controls.name, 1);
    controls.stepper = new Stepper(box);
    controls.stepper->setObjectName(QStringLiteral("count:") + QString::fromUtf8(lab::kindOf(nodeKind).keyword));
    controls.stepper->setRange(1, nodesPerKindMax);
    controls.stepper->setValue(count);
    controls.stepper->setAccessibleName(name);
    controls.explanation = new WrapLabel(box);
    controls.explanation->setProperty("role", "muted");
    controls.explanation->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    controls.explanation->setMinimumHeight(
        2 * QFontMetrics(Theme::font()).lineSpacing()); // keeps the preview from moving when the text changes
    column->addLayout(header);
    column->addWidget(controls.stepper);
    column->addWidget(controls.explanation);
    column->addStretch(1);
    connect(controls.stepper, &QSpinBox::valueChanged, this, [this, &count](int value) {
        count = value;
        onCountsChanged();
    });
    return box;
}

QWidget* BuildCard::makePlacementControls()
{
    auto* box = new QWidget(this);
    auto* row = new FlowLayout(box, 16, 6);
    const auto add = [&](const QString& name, const char* id, int& count) {
        auto* pair = new QWidget(box);
        auto* pairLayout = new QHBoxLayout(pair);
        pairLayout->setContentsMargins(0, 0, 0, 0);
        auto* stepper = new Stepper(pair);
        stepper->setObjectName(QStringLiteral("count:") + QLatin1String(id));
        stepper->setRange(1, convert::clusterMachinesMax);
        stepper->setValue(count);
        stepper->setAccessibleName(name);
        pairLayout->addWidget(new QLabel(name, pair));
        pairLayout->addWidget(stepper);
        row->addWidget(pair);
        connect(stepper, &QSpinBox::valueChanged, this, [this, &count](int value) {
            if (std::exchange(count, value) == value) // set by onCountsChanged(), not by the user
                return;
            m_areMachinesChosen = m_areMachinesChosen || &count == &m_counts.machines;
            if (&count == &m_counts.machines)
                m_counts.zones = std::min(m_counts.zones, value);
            onCountsChanged();
        });
        return stepper;
    };
    m_machines = add(tr("Machines"), "machines", m_counts.machines);
    m_zones = add(tr("Zones"), "zones", m_counts.zones);
    m_zones->setMaximum(nodesPerKindMax);
    auto* container = new QWidget(this);
    auto* column = new QVBoxLayout(container);
    column->setContentsMargins(24, 10, 24, 0);
    m_placementExplanation = makePlainLabel({}, "muted", container);
    column->addWidget(box);
    column->addWidget(m_placementExplanation);
    return container;
}

void BuildCard::onCountsChanged()
{
    const int machineCount =
        m_areMachinesChosen ? m_counts.machines : std::max(m_counts.prometheus, m_counts.alertmanagers);
    m_counts.machines = std::max(machineCount, m_counts.zones);
    m_machines->setValue(m_counts.machines);
    m_zones->setValue(m_counts.zones);
    m_placementExplanation->setText(explainPlacement(m_counts));
    for (auto* stepper : {m_machines, m_zones})
        stepper->setAccessibleDescription(m_placementExplanation->text());
    const auto setExplanation = [](const CountControls& controls, const QString& explanation) {
        controls.explanation->setText(explanation);
        controls.stepper->setAccessibleDescription(explanation);
    };
    setExplanation(m_prometheus, explainPrometheusCount(m_counts.prometheus));
    setExplanation(m_alertmanagers, explainAlertmanagerCount(m_counts.alertmanagers));
    setExplanation(m_targets, explainTargetCount(m_counts.targets));
    m_preview->showSnapshot(previewSnapshot(convert::buildCluster(m_counts)));
    m_preview->setAccessibleDescription(
        tr("%1, targets: %2").arg(serverCountsText(m_counts.prometheus, m_counts.alertmanagers)).arg(m_counts.targets));
}

void BuildCard::applyTheme()
{
    constexpr int iconSide = 20;
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    for (const auto* controls : {&m_prometheus, &m_alertmanagers, &m_targets}) {
        const int side = scaledToFont(iconSide);
        controls->icon->setPixmap(nodeKindPixmap(lab::NodeKind(controls->icon->property("node").toInt()), side));
        controls->name->setFont(Theme::font(1.0, QFont::DemiBold));
    }
    m_startButton->setStyleSheet(QStringLiteral("min-height:%1px; min-width:%2px;")
                                     .arg(scaledToFont(30))
                                     .arg(scaledToFont(138))); // excluding padding and border
    updateLayout();
}

void BuildCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    updateLayout();
}

void BuildCard::updateLayout()
{
    constexpr int sideBySideWidthMin = 560, previewHeight = 250;
    m_countsLayout->setDirection(
        width() >= scaledToFont(sideBySideWidthMin) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_preview->setMinimumHeight(scaledToFont(previewHeight));
}

} // namespace halab::app
