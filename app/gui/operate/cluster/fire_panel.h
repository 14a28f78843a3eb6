#pragma once

// The "Fire an alert" panel. The user types the labels, or takes them from an alerting rule or a pasted payload, and
// sees a live forecast of how the alert will be routed.

#include "alertmanager/defaults.h"
#include "exercise/snapshot.h"
#include "gui/operate/cluster/alert_texts.h"
#include "tracking/notification_history.h"

#include <QFrame>
#include <QTimer>

class QCheckBox;
class QComboBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QVBoxLayout;

namespace halab::convert {
class AlertWays;
}

namespace halab::app {

class LabController;
class TabStrip;
class WrapLabel;

class FirePanel : public QFrame {
    Q_OBJECT

public:
    FirePanel(LabController& controller, const tracking::NotificationHistory& notifications, QWidget* parent);

    /// Resets the panel for a different cluster.
    void clear();
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Sets the source of the rules in the list "Based on". May be nullptr.
    void setWays(std::shared_ptr<const convert::AlertWays> ways);
    /// Reloads the servers' settings and focuses the label editor. Call it when the panel opens.
    void activate();
    void fire();
    /// Fires an alert with `labels` as soon as all of the lab's Alertmanagers report that their cluster is ready.
    void fireWhenReady(const AlertLabels& labels);

    QPlainTextEdit* labelsEdit() const { return m_labelsEdit; }
    /// Returns the "Based on" list, which offers the labels of rules and pasted alerts.
    QComboBox* presetBox() const { return m_presetBox; }
    /// Returns the predicted handling of the alert as plain text. The four lines have no captions and give the group,
    /// the receiver, the muting and the first notification.
    QString forecastText() const;

Q_SIGNALS:
    void closeRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void makeForm(QVBoxLayout* column);
    void makeForecast(QVBoxLayout* column);
    void fetchSettings();
    void updatePresets();
    void applyPreset(int index);
    bool importPayload(const QString& text);
    void updateNodeCheckBoxes();
    void updateForecast();
    /// The kind of status message that the panel shows. A LabelError is cleared when the alert's labels become valid.
    enum class StatusKind { None, Note, LabelError, Failure };
    void showStatus(const QString& text, StatusKind statusKind);
    void updateFiredCards();
    /// Returns a label that says how many notifications were sent for `alert`, such as "1 notification".
    QString notificationCountText(const lab::FiredAlert& alert);
    void addFiredCard(const lab::FiredAlert& alert);
    std::vector<std::string> selectedAlertmanagers() const;
    /// Returns the nodes that get the alert first: the Prometheus servers if possible, or else the Alertmanagers.
    std::vector<std::string> selectedNodes() const;
    void applyTheme();

    LabController& m_controller;
    const tracking::NotificationHistory& m_notifications;
    lab::SnapshotPtr m_snapshot;
    std::shared_ptr<const convert::AlertWays> m_ways;
    int m_ruleCount = 0; ///< The number of rules in the list "Based on".
    std::vector<AlertLabels> m_pastedAlerts;
    std::map<std::string, deploy::PrometheusSetup> m_servers;
    Duration m_peerTimeout = alertmanager::defaultPeerTimeout;
    /// Identify the displayed Alertmanagers and fired alerts, so that their widgets are only rebuilt on a change.
    QString m_nodesKey, m_firedKey;
    /// True while an alert requested by fireWhenReady() waits for all Alertmanagers to become ready.
    bool m_isFirePending = false;
    /// The aggregation group keys of each fired alert, by alert ID. A list is empty until its keys are known.
    std::map<std::uint64_t, std::vector<std::string>> m_groupKeysByAlert;
    QTimer m_forecastTimer;

    StatusKind m_statusKind = StatusKind::None;
    QComboBox* m_presetBox = nullptr;
    QPlainTextEdit* m_labelsEdit = nullptr;
    TabStrip* m_sendToTabs = nullptr;
    QWidget* m_nodeBox = nullptr;
    QVBoxLayout* m_nodeColumn = nullptr;
    QList<QCheckBox*> m_nodeCheckBoxes;
    QComboBox* m_durationBox = nullptr;
    QFrame* m_forecastCard = nullptr;
    WrapLabel* m_groupLabel = nullptr;
    WrapLabel* m_receiverLabel = nullptr;
    WrapLabel* m_mutedLabel = nullptr;
    WrapLabel* m_firstNotificationLabel = nullptr;
    WrapLabel* m_statusLabel = nullptr; ///< an error in the labels, or the result of the last action
    QPushButton* m_fireButton = nullptr;
    QLabel* m_firedTitle = nullptr;
    QVBoxLayout* m_firedColumn = nullptr;
    QList<QWidget*> m_firedCards;
    /// The status label on the card of each fired alert, in the order of the alerts in the snapshot.
    QList<WrapLabel*> m_firedStatusLabels;
};

} // namespace halab::app
