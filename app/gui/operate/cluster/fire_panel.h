#pragma once

// "Fire an alert": by hand, like a rule, or from a payload; and what becomes of it, computed while one types.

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

    /// Another cluster: nothing of the last one is left.
    void clear();
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    /// It was opened: the rules that run now, and the keyboard on the labels.
    void begin();
    void fire();
    /// Does so once all Alertmanagers have found each other.
    void fireWhenReady(const AlertLabels& labels);

    QPlainTextEdit* labels() const { return m_labels; }
    QComboBox* likes() const { return m_like; }
    QString forecast() const; ///< what the card says, for who hears it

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
    enum class Said { Nothing, Note, Mistake, Refusal }; ///< a mistake is one in the labels, and goes with it
    void say(const QString& text, Said what);
    void showFired();
    QString toldText(const lab::FiredAlert& alert); ///< "told once"
    void addFired(const lab::FiredAlert& alert);
    std::vector<std::string> told() const;
    void applyTheme();

    LabController& m_controller;
    lab::SnapshotPtr m_snapshot;
    std::vector<RuleAlert> m_rules;
    std::vector<AlertLabels> m_pasted;
    Duration m_turn = alertmanager::defaultPeerTimeout;
    QString m_nodesKey, m_firedKey;
    bool m_isWaiting = false; ///< to fire
    SentCounts m_sent;
    std::map<std::uint64_t, std::vector<std::string>> m_groups; ///< of what is fired, as far as it is known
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
    WrapLabel* m_said = nullptr; ///< a mistake in the labels, or how it went
    QPushButton* m_fire = nullptr;
    QLabel* m_firedTitle = nullptr;
    QVBoxLayout* m_firedColumn = nullptr;
    QList<QWidget*> m_fired;
    QList<WrapLabel*> m_since; ///< of the cards, in the order of the snapshot
};

} // namespace halab::app
