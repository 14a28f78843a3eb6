#include "gui/operate/cluster/fire_panel.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/lab_time.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/forecast.h"
#include "gui/session/lab_controller.h"
#include "lab/runner/posted_alerts.h"

#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

bool isAlertmanager(const lab::NodeView& node) { return node.kind == lab::NodeKind::Alertmanager && !node.isGuest; }

} // namespace

void FirePanel::clear()
{
    m_snapshot.reset();
    m_rules.clear();
    m_pasted.clear();
    qDeleteAll(m_nodes);
    m_nodes.clear();
    m_nodesKey.clear();
    m_firedKey.clear();
    m_isWaiting = false;
    m_sent.clear();
    m_groups.clear();
    m_labels->setPlainText(QStringLiteral("alertname=\"TryIt\"\nseverity=\"page\""));
    m_ends->setCurrentIndex(0);
    m_told->setCurrent(QStringLiteral("all"));
    say({}, Said::Nothing);
    fillLikes();
    showFired();
}

void FirePanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_snapshot = snapshot;
    QString nodes;
    for (const auto& node : snapshot->nodes)
        nodes += isAlertmanager(node) ? QString::fromStdString(node.name) + u'\n' : QString();
    if (nodes != m_nodesKey) {
        m_nodesKey = nodes;
        fillNodes();
    }
    if (m_isWaiting && !m_nodes.isEmpty() && std::ranges::all_of(snapshot->nodes, [](const lab::NodeView& node) {
            return !isAlertmanager(node) || node.clusterReady;
        })) {
        m_isWaiting = false;
        fire();
    }
    showFired();
    if (isVisible() && !m_foresee.isActive())
        m_foresee.start();
}

void FirePanel::begin()
{
    askRules();
    m_foresee.start();
    m_labels->setFocus(Qt::ShortcutFocusReason);
}

/// Requests the current rules of every Prometheus, and the peer timeout of the first Alertmanager.
void FirePanel::askRules()
{
    if (!m_snapshot)
        return;
    m_rules.clear();
    bool hasTurn = false;
    for (const auto& node : m_snapshot->nodes) {
        const auto name = node.name;
        if (node.kind == lab::NodeKind::Prometheus)
            m_controller.settings(QString::fromStdString(name), this, [this, name](const lab::NodeSettings& settings) {
                if (!m_snapshot)
                    return;
                std::map<std::string, std::string> files;
                for (const auto& file : settings.files)
                    files[file.path] = file.text;
                for (auto& rule : ruleAlertsOf(name, files, *m_snapshot)) {
                    const bool isKnown = std::ranges::any_of(m_rules,
                        [&](const RuleAlert& one) { return one.name == rule.name && one.labels == rule.labels; });
                    if (!isKnown) // replicas have the same rules
                        m_rules.push_back(std::move(rule));
                }
                fillLikes();
            });
        if (isAlertmanager(node) && !std::exchange(hasTurn, true))
            m_controller.settings(QString::fromStdString(name), this, [this](const lab::NodeSettings& settings) {
                const std::string flag = "--cluster.peer-timeout=";
                m_turn = alertmanager::defaultPeerTimeout; // unless a flag overrides it
                for (const auto& one : settings.flags)
                    if (const auto turn =
                            one.starts_with(flag) ? parseGoDuration(one.substr(flag.size())) : Result<Duration>(m_turn))
                        m_turn = *turn;
                foresee();
            });
    }
}

void FirePanel::fillLikes()
{
    const auto chosen = m_like->currentText();
    const QSignalBlocker quiet(m_like);
    m_like->clear();
    m_like->addItem(tr("my own labels"));
    for (const auto& rule : m_rules)
        m_like->addItem(tr("%1, %2").arg(rule.name, rule.file), labelsText(rule.labels));
    for (std::size_t i = 0; i < m_pasted.size(); ++i)
        m_like->addItem(tr("pasted alert %1 of %2: %3").arg(i + 1).arg(m_pasted.size()).arg(alertName(m_pasted[i])),
            labelsText(m_pasted[i]));
    m_like->addItem(tr("alerts from the clipboard"), QStringLiteral("clipboard"));
    m_like->setCurrentIndex(std::max(0, m_like->findText(chosen)));
}

void FirePanel::takeLike(int index)
{
    const auto labels = m_like->itemData(index).toString();
    if (labels != u"clipboard") {
        if (!labels.isEmpty())
            m_labels->setPlainText(labels);
        return foresee();
    }
    const QSignalBlocker quiet(m_like);
    m_like->setCurrentIndex(0);
    if (takePayload(QGuiApplication::clipboard()->text()))
        foresee();
    else
        say(tr("The clipboard contains no alerts. Copy the JSON of a webhook notification, of an API response, or of "
               "amtool alert query -o json."),
            Said::Refusal);
}

/// If `text` is a JSON payload with alerts, adds them as presets, puts the first in the editor and returns true.
bool FirePanel::takePayload(const QString& text)
{
    auto alerts = alertsIn(text.toStdString());
    if (alerts.empty())
        return false;
    m_pasted = std::move(alerts);
    fillLikes();
    const QSignalBlocker quietLike(m_like), quietLabels(m_labels);
    m_like->setCurrentIndex(int(m_rules.size()) + 1);
    m_labels->setPlainText(labelsText(m_pasted.front()));
    say(m_pasted.size() == 1
            ? tr("These are the labels of the pasted alert.")
            : tr("This is the first of %1 pasted alerts. Choose another one in the list above.").arg(m_pasted.size()),
        Said::Note);
    return true;
}

void FirePanel::fillNodes()
{
    std::vector<std::string> without; // preserved across the rebuild
    for (const auto* box : m_nodes)
        if (!box->isChecked())
            without.push_back(box->property("node").toString().toStdString());
    qDeleteAll(m_nodes);
    m_nodes.clear();
    for (const auto& node : m_snapshot->nodes) {
        if (!isAlertmanager(node))
            continue;
        auto* box = new QCheckBox(shownName(QString::fromStdString(node.name)), m_nodeBox);
        box->setObjectName(QStringLiteral("tell:") + QString::fromStdString(node.name));
        box->setProperty("node", QString::fromStdString(node.name));
        box->setChecked(std::ranges::find(without, node.name) == without.end());
        connect(box, &QCheckBox::toggled, this, &FirePanel::foresee);
        m_nodeColumn->addWidget(box);
        m_nodes << box;
    }
}

std::vector<std::string> FirePanel::told() const
{
    std::vector<std::string> out;
    const bool isAll = m_told->current() == u"all";
    for (const auto* box : m_nodes)
        if (isAll || box->isChecked())
            out.push_back(box->property("node").toString().toStdString());
    return out;
}

void FirePanel::foresee()
{
    takePayload(m_labels->toPlainText()); // the user may have pasted JSON into the editor
    const auto labels = readLabels(m_labels->toPlainText().toStdString());
    const auto nodes = told();
    m_fire->setEnabled(labels.has_value() && !nodes.empty() && m_snapshot != nullptr);
    m_card->setVisible(labels.has_value() && m_snapshot != nullptr);
    if (!labels)
        return say(shownText(labels.error().message), Said::Mistake);
    if (m_isSaid == Said::Mistake)
        say({}, Said::Nothing);
    if (!m_snapshot)
        return;
    const auto seen = forecastOf(*labels, nodes, *m_snapshot, m_turn);
    QStringList groups, receivers, first;
    for (const auto& message : seen.messages) {
        groups << message.group;
        receivers << message.receiver;
        first << message.when;
    }
    const bool isMuted = !seen.muted.isEmpty();
    const auto none = seen.mistake.isEmpty() ? QStringLiteral("–") : seen.mistake;
    m_group->setText(groups.isEmpty() ? none : breakable(groups.join(u'\n')));
    m_receiver->setText(receivers.isEmpty() ? QStringLiteral("–") : receivers.join(u'\n'));
    m_muted->setText(isMuted ? tr("yes, %1").arg(seen.muted) : seen.mistake.isEmpty() ? tr("no") : QStringLiteral("–"));
    m_first->setText(isMuted  ? tr("none while it is muted")
            : first.isEmpty() ? QStringLiteral("–")
                              : first.join(u'\n'));
}

QString FirePanel::forecast() const
{
    return QStringList{m_group->text(), m_receiver->text(), m_muted->text(), m_first->text()}.join(u'\n');
}

void FirePanel::say(const QString& text, Said what)
{
    m_isSaid = what;
    setLook(m_said, "role",
        what == Said::Mistake || what == Said::Refusal ? QStringLiteral("error") : QStringLiteral("muted"));
    m_said->setText(text);
    m_said->setVisible(!text.isEmpty());
}

void FirePanel::fire()
{
    foresee();
    const auto labels = readLabels(m_labels->toPlainText().toStdString());
    if (!labels || !m_fire->isEnabled())
        return;
    const auto lasts = std::chrono::seconds{m_ends->currentData().toInt()};
    const auto name = alertName(*labels);
    const lab::PostedAlert alert{.nodes = told(), .labels = *labels, .since = {}, .lasts = lasts, .every = {}};
    say(tr("%1 is firing.").arg(name), Said::Note);
    m_controller.fire(alert, this, [this, name](const QString& refusal) {
        if (!refusal.isEmpty())
            say(tr("Not every Alertmanager accepted %1: %2").arg(name, refusal), Said::Refusal);
    });
}

/// Computes the alert's group keys lazily, because they depend on a configuration that may not have been fetched yet.
QString FirePanel::toldText(const lab::FiredAlert& alert)
{
    auto& groups = m_groups[alert.id];
    if (groups.empty())
        for (const auto& message : forecastOf(alert.labels, alert.nodes, *m_snapshot, m_turn).messages)
            groups.push_back(message.key);
    const int count = m_sent.of(groups, alert.since, m_snapshot->now);
    return count == 0 ? tr("no notification yet")
        : count == 1  ? tr("1 notification")
                      : tr("%1 notifications").arg(count);
}

void FirePanel::fireWhenReady(const AlertLabels& labels)
{
    m_labels->setPlainText(labelsText(labels));
    m_isWaiting = true;
    say(tr("%1 will fire as soon as the Alertmanagers have found each other.").arg(alertName(labels)), Said::Note);
}

void FirePanel::showFired()
{
    QString key;
    const auto none = std::vector<lab::FiredAlert>();
    const auto& fired = m_snapshot ? m_snapshot->fired : none;
    for (const auto& alert : fired)
        key += QString::number(alert.id) + u' ';
    if (key != m_firedKey) {
        m_firedKey = key;
        for (auto* card : m_fired) {
            card->hide();
            card->deleteLater();
        }
        m_fired.clear();
        m_since.clear();
        for (const auto& alert : fired)
            addFired(alert);
    }
    m_firedTitle->setVisible(!fired.empty());
    for (std::size_t i = 0; i < fired.size(); ++i) {
        const auto& alert = fired[i];
        auto text = tr("firing for %1").arg(spanText(std::floor(secondsSince(m_snapshot->now, alert.since))));
        if (!isZero(alert.until))
            text = tr("%1, ends in %2").arg(text, spanText(std::ceil(secondsSince(alert.until, m_snapshot->now))));
        m_since[qsizetype(i)]->setText(QStringLiteral("%1, %2").arg(text, toldText(alert)));
    }
}

void FirePanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        return Q_EMIT closeWanted();
    QFrame::keyPressEvent(event);
}

} // namespace halab::app
