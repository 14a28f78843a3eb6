#pragma once

// The "Fire an alert" panel. The user types the labels, or takes them from an alerting rule or a pasted payload, and
// sees a live forecast of how the alert will be routed.

#include "alertmanager/defaults.h"
#include "exercise/snapshot.h"
#include "gui/operate/cluster/alert_texts.h"
#include "gui/operate/cluster/sent_counts.h"

#include <QFrame>
#include <QTimer>

class QCheckBox;
class QComboBox;
class QLabel;
class QPlainTextEdit;
class QPushButton;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class LabController;
class TabStrip;
class WrapLabel;

class FirePanel : public QFrame {
    Q_OBJECT

public:
    explicit FirePanel(LabController& controller, QWidget* parent = nullptr);

    /// Resets the panel for a different cluster.
    void clear();
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// Reloads the alerting rules and focuses the label editor. Call it when the panel opens.
    void begin();
    void fire();
    /// Fires an alert as soon as all Alertmanagers have joined the cluster.
    void fireWhenReady(const AlertLabels& labels);

    QPlainTextEdit* labels() const { return m_labels; }
    /// Returns the "Based on" list, which offers the labels of rules and pasted alerts.
    QComboBox* likes() const { return m_like; }
    QString forecast() const; ///< the forecast card as plain text, for screen readers

Q_SIGNALS:
    void closeWanted();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void makeHead(QVBoxLayout* column);
    void makeForm(QVBoxLayout* column);
    void makeForecast(QVBoxLayout* column);
    void askRules();
    void fillLikes();
    void takeLike(int index);
    bool takePayload(const QString& text);
    void fillNodes();
    void foresee();
    enum class Said { Nothing, Note, Mistake, Refusal }; ///< a LabelError is cleared when the labels become valid
    void say(const QString& text, Said what);
    void showFired();
    QString toldText(const lab::FiredAlert& alert); ///< "1 notification"
    void addFired(const lab::FiredAlert& alert);
    std::vector<std::string> told() const;
    void applyTheme();

    LabController& m_controller;
    lab::SnapshotPtr m_snapshot;
    std::vector<RuleAlert> m_rules;
    std::vector<AlertLabels> m_pasted;
    Duration m_turn = alertmanager::defaultPeerTimeout;
    /// Identify the displayed Alertmanagers and fired alerts, so that their widgets are only rebuilt on a change.
    QString m_nodesKey, m_firedKey;
    bool m_isWaiting = false; ///< set by fireWhenReady()
    SentCounts m_sent;
    std::map<std::uint64_t, std::vector<std::string>> m_groups; ///< by the id of the fired alert; empty until known
    QTimer m_foresee;

    Said m_isSaid = Said::Nothing;
    QLabel* m_icon = nullptr;
    QLabel* m_title = nullptr;
    QToolButton* m_close = nullptr;
    QComboBox* m_like = nullptr;
    QPlainTextEdit* m_labels = nullptr;
    TabStrip* m_told = nullptr;
    QWidget* m_nodeBox = nullptr;
    QVBoxLayout* m_nodeColumn = nullptr;
    QList<QCheckBox*> m_nodes;
    QComboBox* m_ends = nullptr;
    QFrame* m_card = nullptr;
    WrapLabel* m_group = nullptr;
    WrapLabel* m_receiver = nullptr;
    WrapLabel* m_muted = nullptr;
    WrapLabel* m_first = nullptr;
    WrapLabel* m_said = nullptr; ///< an error in the labels, or the result of the last action
    QPushButton* m_fire = nullptr;
    QLabel* m_firedTitle = nullptr;
    QVBoxLayout* m_firedColumn = nullptr;
    QList<QWidget*> m_fired;
    QList<WrapLabel*> m_since; ///< one per card, in snapshot order
};

} // namespace halab::app
