#include "gui/teach/classroom/seat_watch.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/teach/classroom/lab_picture.h"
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
    , m_state(new WrapLabel(this))
    , m_back(new QPushButton(tr("Back to the class"), this))
    , m_lab(new QStackedWidget(this))
    , m_picture(new TopologyView(m_lab))
    , m_table(new NodeTable(m_lab))
    , m_said(new WrapLabel(this))
    , m_checks(new WrapLabel(this))
{
    setObjectName(QStringLiteral("seatWatch"));
    m_name->setObjectName(QStringLiteral("watchedSeat"));
    m_name->setFont(Theme::font(1.15, QFont::DemiBold));
    m_state->setObjectName(QStringLiteral("watchState"));
    m_state->setProperty("role", "muted");
    m_back->setObjectName(QStringLiteral("endWatch"));
    m_said->setObjectName(QStringLiteral("watchedSentence"));
    m_checks->setObjectName(QStringLiteral("watchedChecks"));
    m_checks->setProperty("role", "muted");
    for (auto* label : {m_state, m_said, m_checks})
        label->setTextFormat(Qt::PlainText);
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
    m_picture->setReadOnly(true);
    m_lab->addWidget(m_picture);
    for (const int column : {NodeModel::Peers, NodeModel::Alerts, NodeModel::Silences})
        m_table->setColumnHidden(column, true); // the preview lacks this data
    m_lab->addWidget(m_table);
    inside->addWidget(m_lab, 1);
    auto* texts = new QVBoxLayout;
    texts->setContentsMargins(12, 0, 12, 0);
    texts->addWidget(m_said);
    texts->addWidget(m_checks);
    inside->addLayout(texts);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 14);
    column->setSpacing(12);
    column->addLayout(head);
    column->addWidget(frame, 1);
    setFocusProxy(m_back); // the topology view may be hidden
    connect(m_back, &QPushButton::clicked, this, &SeatWatch::closeWanted);
    connect(m_picture, &TopologyView::nodeSelected, this, &SeatWatch::choose);
    connect(m_picture, &TopologyView::clusterSelected, this, [this] { choose({}); });
    connect(m_table, &NodeTable::clusterSelected, this, &SeatWatch::closeWanted);
}

void SeatWatch::choose(const QString& node) { m_picture->setSelected(node); }

void SeatWatch::setTable(bool on) { m_lab->setCurrentIndex(on ? 1 : 0); }

QString SeatWatch::stateOf(const classroom::Roster& roster, const SeatView& seat) const
{
    if (seat.state == SeatView::State::Gone)
        return seat.stateText();
    if (roster.cannotBeWatched())
        return tr("This student's HA Lab is too old to be watched. A newer version is needed.");
    const auto& picture = roster.picture();
    if (!picture)
        return tr("Waiting for the picture…");
    if (picture->nodes.empty())
        return tr("This student has no lab open.");
    constexpr int minute = 60, two = 2, ten = 10;
    const auto time = QStringLiteral("%1:%2")
                          .arg(picture->seconds / minute, two, ten, QLatin1Char('0'))
                          .arg(picture->seconds % minute, two, ten, QLatin1Char('0'));
    const auto when = picture->isPaused ? tr("%1, paused").arg(time) : time;
    return tr("This student's lab at %1. “You” means the student. You cannot change anything here.").arg(when);
}

void SeatWatch::show(const classroom::Roster& roster, const SeatView& seat)
{
    m_name->setText(tr("Seat %1, %2").arg(seat.number).arg(seat.name));
    m_state->setText(stateOf(roster, seat));
    showLab(roster.picture().value_or(classroom::Picture()));
}

void SeatWatch::showLab(const classroom::Picture& picture)
{
    m_lab->setVisible(!picture.nodes.empty());
    if (picture == m_shown)
        return;
    m_shown = picture;
    const auto snapshot = snapshotOf(picture);
    if (picture.nodes.empty())
        m_picture->clear();
    else
        m_picture->showSnapshot(snapshot);
    m_table->showSnapshot(snapshot);
    m_said->setText(shownText(picture.said));
    m_said->setVisible(!picture.said.empty());
    QStringList lines;
    for (const auto& check : picture.checks) {
        const auto mark = check.verdict == "pass" ? QStringLiteral("✓")
            : check.verdict == "fail"             ? QStringLiteral("✗")
                                                  : QStringLiteral("–");
        const auto text = shownLine(check.text);
        lines << mark + u' ' + shownLine(check.title) + (text.isEmpty() ? QString() : QStringLiteral(": ") + text);
    }
    m_checks->setText(lines.join(u'\n'));
    m_checks->setVisible(!lines.isEmpty());
}

} // namespace halab::app
