#include "gui/teach/classroom/seats/seat_watch.h"

#include "common/lab_time.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/elided_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/lab_preview.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QStackedWidget>
#include <QVBoxLayout>

namespace halab::app {

SeatWatch::SeatWatch(QWidget* parent)
    : QFrame(parent)
    , m_name(new ElidedLabel(this))
    , m_state(makePlainLabel({}, "muted", this))
    , m_back(new QPushButton(tr("Back to the class"), this))
    , m_lab(new QStackedWidget(this))
    , m_topology(new TopologyView(m_lab))
    , m_table(new NodeTable(m_lab))
    , m_narrationLabel(makePlainLabel({}, "", this))
    , m_checks(makePlainLabel({}, "muted", this))
{
    setObjectName(QStringLiteral("seatWatch"));
    m_name->setObjectName(QStringLiteral("watchedSeat"));
    m_name->setFont(Theme::font(1.15, QFont::DemiBold));
    m_state->setObjectName(QStringLiteral("watchState"));
    m_back->setObjectName(QStringLiteral("endWatch"));
    m_narrationLabel->setObjectName(QStringLiteral("watchedSentence"));
    m_checks->setObjectName(QStringLiteral("watchedChecks"));
    auto* names = new QVBoxLayout;
    names->setSpacing(2);
    names->addWidget(m_name);
    names->addWidget(m_state);
    auto* head = new QHBoxLayout;
    head->addLayout(names, 1);
    head->addWidget(m_back, 0, Qt::AlignTop);
    auto* frame = new QFrame(this); // marks the content as the student's
    frame->setProperty("card", "current");
    auto* inside = new QVBoxLayout(frame);
    inside->setContentsMargins(4, 4, 4, 10);
    inside->setSpacing(8);
    m_topology->setReadOnly(true);
    m_lab->addWidget(m_topology);
    for (const int column : {NodeModel::Peers, NodeModel::Alerts, NodeModel::Silences})
        m_table->setColumnHidden(column, true); // the preview lacks this data
    m_lab->addWidget(m_table);
    inside->addWidget(m_lab, 1);
    auto* texts = new QVBoxLayout;
    texts->setContentsMargins(12, 0, 12, 0);
    texts->addWidget(m_narrationLabel);
    texts->addWidget(m_checks);
    inside->addLayout(texts);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 14);
    column->setSpacing(12);
    column->addLayout(head);
    column->addWidget(frame, 1);
    setFocusProxy(m_back); // the topology view may be hidden
    connect(m_back, &QPushButton::clicked, this, &SeatWatch::closeRequested);
    connect(m_topology, &TopologyView::nodeSelected, m_topology, &TopologyView::setSelectedNode);
    connect(m_topology, &TopologyView::clusterSelected, this, [this] { m_topology->setSelectedNode({}); });
    connect(m_table, &NodeTable::clusterSelected, this, &SeatWatch::closeRequested);
}

void SeatWatch::setTable(bool on) { m_lab->setCurrentIndex(on ? 1 : 0); }

QString SeatWatch::statusText(const classroom::Roster& roster, const SeatView& seat) const
{
    if (seat.state == SeatView::State::Offline)
        return seat.stateText();
    const auto& preview = roster.labPreview();
    if (!preview)
        return tr("Waiting for the topology…");
    if (preview->nodes.empty())
        return tr("This student has no lab open.");
    const auto state =
        preview->isPaused ? tr("This student's lab is paused after %1.") : tr("This student's lab has run for %1.");
    return state.arg(distanceText(double(preview->elapsedSeconds))) + u' ' +
        tr("“You” means the student. You cannot change anything here.");
}

void SeatWatch::show(const classroom::Roster& roster, const SeatView& seat)
{
    m_name->setText(tr("Seat %1, %2").arg(seat.number).arg(seat.name));
    m_state->setText(statusText(roster, seat));
    showLab(roster.labPreview().value_or(classroom::LabPreview()));
}

void SeatWatch::showLab(const classroom::LabPreview& preview)
{
    m_lab->setVisible(!preview.nodes.empty());
    if (preview == m_shownPreview)
        return;
    m_shownPreview = preview;
    const auto snapshot = snapshotFromPreview(preview);
    if (snapshot->nodes.empty())
        m_topology->clear();
    else
        m_topology->showSnapshot(snapshot);
    m_table->showSnapshot(snapshot);
    m_narrationLabel->setText(sanitizeText(preview.lastMessage));
    m_narrationLabel->setVisible(!preview.lastMessage.empty());
    QStringList lines;
    for (const auto& check : preview.checks) {
        const auto mark = check.verdict == "pass" ? QStringLiteral("✓")
            : check.verdict == "fail"             ? QStringLiteral("✗")
                                                  : QStringLiteral("–");
        const auto text = sanitizeLine(check.text);
        lines << mark + u' ' + sanitizeLine(check.title) + (text.isEmpty() ? QString() : QStringLiteral(": ") + text);
    }
    m_checks->setText(lines.join(u'\n'));
    m_checks->setVisible(!lines.isEmpty());
}

} // namespace halab::app
