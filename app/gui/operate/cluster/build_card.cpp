#include "gui/operate/cluster/build_card.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/stepper.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/course/measures.h"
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

constexpr int ofAKindMax = 9;

QString prometheusMeaning(int count)
{
    return count == 1 ? BuildCard::tr("If it fails, nothing is monitored.")
        : count == 2  ? BuildCard::tr("If one fails, the other keeps monitoring.")
                      : BuildCard::tr("One running Prometheus is enough.");
}

QString alertmanagerMeaning(int count)
{
    return count == 1 ? BuildCard::tr("If it fails, nobody is notified.")
                      : BuildCard::tr("One running Alertmanager is enough.");
}

QString targetMeaning(int count)
{
    return count == 1 ? BuildCard::tr("Stop it to make an alert fire.")
                      : BuildCard::tr("Stop one to make an alert fire.");
}

QString placesMeaning(const deploy::ClusterCounts& counts)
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
    auto* head = new QVBoxLayout;
    head->setContentsMargins(24, 0, 24, 14);
    head->setSpacing(3);
    m_title = new QLabel(tr("Build a cluster"), this);
    auto* about = new WrapLabel(this);
    about->setText(tr("It uses the workshop's configuration. You can add and stop nodes while it runs."));
    about->setProperty("role", "muted");
    head->addWidget(m_title);
    head->addWidget(about);
    column->addLayout(head);
    column->addWidget(makeHairline(this));
    m_picture = new TopologyView(this);
    m_picture->setObjectName(QStringLiteral("clusterPreview"));
    m_picture->setStill(true);
    column->addWidget(m_picture, 1);
    column->addWidget(makeHairline(this));

    m_foot = new QWidget(this);
    m_numbers = new QHBoxLayout(m_foot);
    m_numbers->setContentsMargins(24, 16, 24, 0);
    m_numbers->setSpacing(16);
    m_numbers->addWidget(addKind(m_prometheus, lab::NodeKind::Prometheus, m_counts.prometheus), 1);
    m_numbers->addWidget(addKind(m_alertmanagers, lab::NodeKind::Alertmanager, m_counts.alertmanagers), 1);
    m_numbers->addWidget(addKind(m_targets, lab::NodeKind::Target, m_counts.targets), 1);
    auto* go = new QVBoxLayout;
    go->setSpacing(8);
    m_start = new QPushButton(tr("Start cluster"), m_foot);
    m_start->setObjectName(QStringLiteral("startCluster"));
    m_start->setProperty("kind", "primary");
    auto* ready = new QLabel(tr("ready in a few seconds"), m_foot);
    ready->setProperty("role", "muted");
    ready->setAlignment(Qt::AlignHCenter);
    go->addStretch(1);
    go->addWidget(m_start);
    go->addWidget(ready);
    go->addStretch(1);
    m_numbers->addLayout(go);
    column->addWidget(m_foot);
    column->addWidget(addPlaces());
    setTabOrder(m_targets.number, m_machines);
    setTabOrder(m_machines, m_zones);
    setTabOrder(m_zones, m_start);
    connect(m_start, &QPushButton::clicked, this, &BuildCard::startWanted);
    connect(&Theme::instance(), &Theme::changed, this, &BuildCard::dress);
    dress();
    take();
}

QWidget* BuildCard::addKind(Kind& kind, lab::NodeKind node, int& count)
{
    const auto name = kindsText(node);
    auto* box = new QWidget(m_foot);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(8);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    kind.icon = new QLabel(box);
    kind.icon->setProperty("node", int(node));
    kind.name = new QLabel(name, box);
    head->addWidget(kind.icon);
    head->addWidget(kind.name, 1);
    kind.number = new Stepper(box);
    kind.number->setObjectName(QStringLiteral("count:") + QString::fromUtf8(lab::kindOf(node).word));
    kind.number->setRange(1, ofAKindMax);
    kind.number->setValue(count);
    kind.number->setAccessibleName(name);
    kind.meaning = new WrapLabel(box);
    kind.meaning->setProperty("role", "muted");
    kind.meaning->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    kind.meaning->setMinimumHeight(
        2 * QFontMetrics(Theme::font()).lineSpacing()); // keeps the preview from moving when the text changes
    column->addLayout(head);
    column->addWidget(kind.number);
    column->addWidget(kind.meaning);
    column->addStretch(1);
    connect(kind.number, &QSpinBox::valueChanged, this, [this, &count](int value) {
        count = value;
        take();
    });
    return box;
}

QWidget* BuildCard::addPlaces()
{
    auto* box = new QWidget(this);
    auto* row = new FlowLayout(box, 16, 6);
    const auto add = [&](const QString& name, const char* word, int& count) {
        auto* pair = new QWidget(box);
        auto* inside = new QHBoxLayout(pair);
        inside->setContentsMargins(0, 0, 0, 0);
        auto* number = new Stepper(pair);
        number->setObjectName(QStringLiteral("count:") + QLatin1String(word));
        number->setRange(1, deploy::clusterMachinesMax);
        number->setValue(count);
        number->setAccessibleName(name);
        inside->addWidget(new QLabel(name, pair));
        inside->addWidget(number);
        row->addWidget(pair);
        connect(number, &QSpinBox::valueChanged, this, [this, &count](int value) {
            if (std::exchange(count, value) == value) // set by onCountsChanged(), not by the user
                return;
            m_areMachinesChosen = m_areMachinesChosen || &count == &m_counts.machines;
            if (&count == &m_counts.machines)
                m_counts.zones = std::min(m_counts.zones, value);
            take();
        });
        return number;
    };
    m_machines = add(tr("Machines"), "machines", m_counts.machines);
    m_zones = add(tr("Zones"), "zones", m_counts.zones);
    m_zones->setMaximum(ofAKindMax);
    auto* all = new QWidget(this);
    auto* column = new QVBoxLayout(all);
    column->setContentsMargins(24, 10, 24, 0);
    m_placesMeaning = new WrapLabel(all);
    m_placesMeaning->setProperty("role", "muted");
    column->addWidget(box);
    column->addWidget(m_placesMeaning);
    return all;
}

void BuildCard::take()
{
    const int wanted = m_areMachinesChosen ? m_counts.machines : std::max(m_counts.prometheus, m_counts.alertmanagers);
    m_counts.machines = std::max(wanted, m_counts.zones);
    m_machines->setValue(m_counts.machines);
    m_zones->setValue(m_counts.zones);
    m_placesMeaning->setText(placesMeaning(m_counts));
    for (auto* number : {m_machines, m_zones})
        number->setAccessibleDescription(m_placesMeaning->text());
    const auto say = [](const Kind& kind, const QString& meaning) {
        kind.meaning->setText(meaning);
        kind.number->setAccessibleDescription(meaning);
    };
    say(m_prometheus, prometheusMeaning(m_counts.prometheus));
    say(m_alertmanagers, alertmanagerMeaning(m_counts.alertmanagers));
    say(m_targets, targetMeaning(m_counts.targets));
    m_picture->showSnapshot(previewOf(deploy::buildCluster(m_counts)));
    m_picture->setAccessibleDescription(
        tr("%1, targets: %2").arg(countedText(m_counts.prometheus, m_counts.alertmanagers)).arg(m_counts.targets));
}

void BuildCard::dress()
{
    constexpr int iconSide = 20;
    m_title->setFont(Theme::font(1.3, QFont::DemiBold));
    for (const auto* kind : {&m_prometheus, &m_alertmanagers, &m_targets}) {
        const int side = atTextSize(iconSide);
        kind->icon->setPixmap(kindPixmap(lab::NodeKind(kind->icon->property("node").toInt()), side));
        kind->name->setFont(Theme::font(1.0, QFont::DemiBold));
    }
    m_start->setStyleSheet(QStringLiteral("min-height:%1px; min-width:%2px;")
                               .arg(atTextSize(30))
                               .arg(atTextSize(138))); // excluding padding and border
    arrange();
}

void BuildCard::resizeEvent(QResizeEvent* event)
{
    QFrame::resizeEvent(event);
    arrange();
}

void BuildCard::arrange()
{
    constexpr int besideFrom = 560, pictureHeight = 250;
    m_numbers->setDirection(width() >= atTextSize(besideFrom) ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_picture->setMinimumHeight(atTextSize(pictureHeight));
}

} // namespace halab::app
