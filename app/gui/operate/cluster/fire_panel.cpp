#include "gui/operate/cluster/fire_panel.h"

#include "alertmanager/defaults.h"
#include "base/durations.h"
#include "common/lab_time.h"
#include "convert/alert_ways.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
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
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace halab::app {

namespace {

bool isLabAlertmanager(const lab::NodeView& node) { return node.kind == lab::NodeKind::Alertmanager && !node.isGuest; }

} // namespace

void FirePanel::clear()
{
    m_snapshot.reset();
    m_servers.clear();
    m_pastedAlerts.clear();
    qDeleteAll(m_nodeCheckBoxes);
    m_nodeCheckBoxes.clear();
    m_nodesKey.clear();
    m_firedKey.clear();
    m_isFirePending = false;
    m_groupKeysByAlert.clear();
    m_labelsEdit->setPlainText(QStringLiteral("alertname=\"TryIt\"\nseverity=\"page\""));
    m_durationBox->setCurrentIndex(0);
    m_sendToTabs->setCurrent(QStringLiteral("all"));
    showStatus({}, StatusKind::None);
    updatePresets();
    updateFiredCards();
}

void FirePanel::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    m_snapshot = snapshot;
    QString nodes;
    for (const auto& node : snapshot->nodes)
        nodes += isLabAlertmanager(node) ? QString::fromStdString(node.name) + u'\n' : QString();
    if (nodes != m_nodesKey) {
        m_nodesKey = nodes;
        updateNodeCheckBoxes();
    }
    if (m_isFirePending && !m_nodeCheckBoxes.isEmpty() &&
        std::ranges::all_of(
            snapshot->nodes, [](const lab::NodeView& node) { return !isLabAlertmanager(node) || node.clusterReady; })) {
        m_isFirePending = false;
        fire();
    }
    // The real Prometheus, whose time cannot be controlled, has no way to accept an alert.
    const bool hasPrometheus = m_controller.canControlTime() &&
        std::ranges::contains(snapshot->nodes, lab::NodeKind::Prometheus, &lab::NodeView::kind);
    m_sendToTabs->button(QStringLiteral("all"))->setEnabled(hasPrometheus);
    if (!hasPrometheus)
        m_sendToTabs->setCurrent(QStringLiteral("some"));
    updateFiredCards();
    if (isVisible() && !m_forecastTimer.isActive())
        m_forecastTimer.start();
}

void FirePanel::setWays(std::shared_ptr<const convert::AlertWays> ways)
{
    m_ways = std::move(ways);
    if (isVisible())
        updatePresets();
}

void FirePanel::activate()
{
    updatePresets();
    fetchSettings();
    m_forecastTimer.start();
    m_labelsEdit->setFocus(Qt::ShortcutFocusReason);
}

/// Requests the current configuration of every Prometheus, and the peer timeout of the first Alertmanager.
void FirePanel::fetchSettings()
{
    if (!m_snapshot)
        return;
    bool hasRequestedPeerTimeout = false;
    for (const auto& node : m_snapshot->nodes) {
        const auto name = node.name;
        if (node.kind == lab::NodeKind::Prometheus)
            m_controller.settings(QString::fromStdString(name), this, [this, name](const lab::NodeSettings& settings) {
                if (!m_snapshot)
                    return;
                std::map<std::string, std::string> files;
                for (const auto& file : settings.files)
                    files[file.path] = file.text;
                m_servers[name] = readServerFiles(files);
                updateForecast();
            });
        if (isLabAlertmanager(node) && !std::exchange(hasRequestedPeerTimeout, true))
            m_controller.settings(QString::fromStdString(name), this, [this](const lab::NodeSettings& settings) {
                const std::string flag = "--cluster.peer-timeout=";
                m_peerTimeout = alertmanager::defaultPeerTimeout; // unless a flag overrides it
                for (const auto& argument : settings.flags)
                    if (const auto timeout = argument.starts_with(flag) ? parseGoDuration(argument.substr(flag.size()))
                                                                        : Result<Duration>(m_peerTimeout))
                        m_peerTimeout = *timeout;
                updateForecast();
            });
    }
}

void FirePanel::updatePresets()
{
    const auto chosen = m_presetBox->currentText();
    const QSignalBlocker blocker(m_presetBox);
    m_presetBox->clear();
    m_presetBox->addItem(tr("my own labels"));
    for (const auto& [name, labels] : m_ways ? m_ways->listExampleOfEachRule() : convert::AlertWays::RuleExamples())
        m_presetBox->addItem(sanitizeLine(name), labelsText({labels.begin(), labels.end()}));
    m_ruleCount = m_presetBox->count() - 1;
    for (std::size_t i = 0; i < m_pastedAlerts.size(); ++i)
        m_presetBox->addItem(
            tr("pasted alert %1 of %2: %3").arg(i + 1).arg(m_pastedAlerts.size()).arg(alertName(m_pastedAlerts[i])),
            labelsText(m_pastedAlerts[i]));
    m_presetBox->addItem(tr("alerts from the clipboard"), QStringLiteral("clipboard"));
    m_presetBox->setCurrentIndex(std::max(0, m_presetBox->findText(chosen)));
}

void FirePanel::applyPreset(int index)
{
    const auto labels = m_presetBox->itemData(index).toString();
    if (labels != u"clipboard") {
        if (!labels.isEmpty())
            m_labelsEdit->setPlainText(labels);
        return updateForecast();
    }
    const QSignalBlocker blocker(m_presetBox);
    m_presetBox->setCurrentIndex(0);
    if (importPayload(QGuiApplication::clipboard()->text()))
        updateForecast();
    else
        showStatus(
            tr("The clipboard contains no alerts. Copy the JSON of a webhook notification, of an API response, or of "
               "amtool alert query -o json."),
            StatusKind::Failure);
}

/// Imports the alerts in the JSON payload `text` as presets, replacing earlier pasted alerts. Puts the first alert's
/// labels in the editor. Returns false if `text` contains no alerts.
bool FirePanel::importPayload(const QString& text)
{
    auto alerts = parseAlertPayload(text.toStdString());
    if (alerts.empty())
        return false;
    m_pastedAlerts = std::move(alerts);
    updatePresets();
    const QSignalBlocker presetBlocker(m_presetBox), labelsBlocker(m_labelsEdit);
    m_presetBox->setCurrentIndex(m_ruleCount + 1);
    m_labelsEdit->setPlainText(labelsText(m_pastedAlerts.front()));
    showStatus(m_pastedAlerts.size() == 1
            ? tr("These are the labels of the pasted alert.")
            : tr("This is the first of %1 pasted alerts. Choose another one in the list above.")
                  .arg(m_pastedAlerts.size()),
        StatusKind::Note);
    return true;
}

void FirePanel::updateNodeCheckBoxes()
{
    std::vector<std::string> unchecked; // preserved across the rebuild
    for (const auto* box : m_nodeCheckBoxes)
        if (!box->isChecked())
            unchecked.push_back(box->property("node").toString().toStdString());
    qDeleteAll(m_nodeCheckBoxes);
    m_nodeCheckBoxes.clear();
    for (const auto& node : m_snapshot->nodes) {
        if (!isLabAlertmanager(node))
            continue;
        auto* box = new QCheckBox(sanitizeLabel(QString::fromStdString(node.name)), m_nodeBox);
        box->setObjectName(QStringLiteral("tell:") + QString::fromStdString(node.name));
        box->setProperty("node", QString::fromStdString(node.name));
        box->setChecked(!std::ranges::contains(unchecked, node.name));
        connect(box, &QCheckBox::toggled, this, &FirePanel::updateForecast);
        m_nodeColumn->addWidget(box);
        m_nodeCheckBoxes << box;
    }
}

std::vector<std::string> FirePanel::selectedAlertmanagers() const
{
    std::vector<std::string> out;
    const bool isAll = m_sendToTabs->current() == u"all";
    for (const auto* box : m_nodeCheckBoxes)
        if (isAll || box->isChecked())
            out.push_back(box->property("node").toString().toStdString());
    return out;
}

std::vector<std::string> FirePanel::selectedNodes() const
{
    std::vector<std::string> servers;
    if (m_snapshot && m_sendToTabs->current() == u"all")
        for (const auto& node : m_snapshot->nodes)
            if (node.kind == lab::NodeKind::Prometheus)
                servers.push_back(node.name);
    return servers.empty() ? selectedAlertmanagers() : servers;
}

void FirePanel::updateForecast()
{
    importPayload(m_labelsEdit->toPlainText()); // the user may have pasted JSON into the editor
    const auto labels = readLabels(m_labelsEdit->toPlainText().toStdString());
    const auto nodes = selectedNodes();
    m_fireButton->setEnabled(labels.has_value() && !nodes.empty() && m_snapshot != nullptr);
    m_forecastCard->setVisible(labels.has_value() && m_snapshot != nullptr);
    if (!labels)
        return showStatus(sanitizeText(labels.error().message), StatusKind::LabelError);
    if (m_statusKind == StatusKind::LabelError)
        showStatus({}, StatusKind::None);
    if (!m_snapshot)
        return;
    const auto prediction = forecastAlert(*labels, nodes, *m_snapshot, m_peerTimeout, m_servers);
    QStringList groups, receivers, firstNotifications;
    for (const auto& message : prediction.notifications) {
        groups << message.group;
        receivers << message.receiver;
        firstNotifications << message.when;
    }
    const bool isMuted = !prediction.mutedBy.isEmpty();
    const auto placeholder = prediction.error.isEmpty() ? QStringLiteral("–") : prediction.error;
    m_groupLabel->setText(groups.isEmpty() ? placeholder : addBreakHints(groups.join(u'\n')));
    m_receiverLabel->setText(receivers.isEmpty() ? QStringLiteral("–") : receivers.join(u'\n'));
    m_mutedLabel->setText(isMuted        ? tr("yes, %1").arg(prediction.mutedBy)
            : prediction.error.isEmpty() ? tr("no")
                                         : QStringLiteral("–"));
    m_firstNotificationLabel->setText(isMuted ? tr("none while it is muted")
            : firstNotifications.isEmpty()    ? QStringLiteral("–")
                                              : firstNotifications.join(u'\n'));
}

QString FirePanel::forecastText() const
{
    return QStringList{
        m_groupLabel->text(), m_receiverLabel->text(), m_mutedLabel->text(), m_firstNotificationLabel->text()}
        .join(u'\n');
}

void FirePanel::showStatus(const QString& text, StatusKind statusKind)
{
    m_statusKind = statusKind;
    setLook(m_statusLabel, "role",
        statusKind == StatusKind::LabelError || statusKind == StatusKind::Failure ? QStringLiteral("error")
                                                                                  : QStringLiteral("muted"));
    m_statusLabel->setText(text);
    m_statusLabel->setVisible(!text.isEmpty());
}

void FirePanel::fire()
{
    updateForecast();
    const auto labels = readLabels(m_labelsEdit->toPlainText().toStdString());
    if (!labels || !m_fireButton->isEnabled())
        return;
    const auto duration = std::chrono::seconds{m_durationBox->currentData().toInt()};
    const auto name = alertName(*labels);
    const lab::PostedAlert alert{
        .nodes = selectedNodes(), .labels = *labels, .age = {}, .duration = duration, .resendInterval = {}};
    showStatus(tr("%1 is firing.").arg(name), StatusKind::Note);
    m_controller.fireAlert(alert, this, [this, name](const QString& error) {
        if (!error.isEmpty())
            showStatus(tr("Not every Alertmanager accepted %1: %2").arg(name, error), StatusKind::Failure);
    });
}

/// Returns a text such as "2 notifications" for the alert. The alert's group keys are computed lazily, because they
/// depend on a configuration that may not have been fetched yet.
QString FirePanel::notificationCountText(const lab::FiredAlert& alert)
{
    auto& groups = m_groupKeysByAlert[alert.id];
    if (groups.empty())
        for (const auto& message :
            forecastAlert(alert.labels, alert.nodes, *m_snapshot, m_peerTimeout, m_servers).notifications)
            groups.push_back(message.groupKey);
    int count = 0;
    for (const auto& group : groups)
        count = std::max(count, m_notifications.countFiring(group, alert.since, m_snapshot->now));
    return count == 0 ? tr("no notification yet")
        : count == 1  ? tr("1 notification")
                      : tr("%1 notifications").arg(count);
}

void FirePanel::fireWhenReady(const AlertLabels& labels)
{
    m_labelsEdit->setPlainText(labelsText(labels));
    m_isFirePending = true;
    showStatus(tr("%1 will fire as soon as the Alertmanagers have found each other.").arg(alertName(labels)),
        StatusKind::Note);
}

void FirePanel::updateFiredCards()
{
    QString key;
    const auto none = std::vector<lab::FiredAlert>();
    const auto& fired = m_snapshot ? m_snapshot->manualAlerts : none;
    for (const auto& alert : fired)
        key += QString::number(alert.id) + u' ';
    if (key != m_firedKey) {
        m_firedKey = key;
        for (auto* card : m_firedCards) {
            card->hide();
            card->deleteLater();
        }
        m_firedCards.clear();
        m_firedStatusLabels.clear();
        for (const auto& alert : fired)
            addFiredCard(alert);
    }
    m_firedTitle->setVisible(!fired.empty());
    for (std::size_t i = 0; i < fired.size(); ++i) {
        const auto& alert = fired[i];
        auto text = tr("firing for %1").arg(spanText(std::floor(secondsSince(m_snapshot->now, alert.since))));
        if (!isZero(alert.until))
            text = tr("%1, ends in %2").arg(text, spanText(std::ceil(secondsSince(alert.until, m_snapshot->now))));
        m_firedStatusLabels[qsizetype(i)]->setText(QStringLiteral("%1, %2").arg(text, notificationCountText(alert)));
    }
}

void FirePanel::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        return Q_EMIT closeRequested();
    QFrame::keyPressEvent(event);
}

} // namespace halab::app
