#pragma once

// The card below the topology of a design. It describes the alert that the user follows, and otherwise has the
// verdict's sentence, which thus stays in view while the side panel shows a form.

#include <QFrame>

class QPushButton;

namespace halab::convert {
struct AlertWay;
}

namespace halab::app {

class ElidedLabel;
class WrapLabel;

class WayBar : public QFrame {
    Q_OBJECT
public:
    explicit WayBar(QWidget* parent);

    /// `role` is the text's style.
    void setVerdict(const QString& sentence, const QString& role);
    /// Shows `way`, or the verdict if it is nullptr.
    void setWay(const convert::AlertWay* way, bool hasSettings);
    void setFiring(bool isFiring);

Q_SIGNALS:
    void verdictRequested();
    void settingsRequested();
    void fireToggled();

private:
    ElidedLabel *m_verdict, *m_title, *m_labels;
    WrapLabel* m_sentence;
    QPushButton *m_verdictButton, *m_settingsButton, *m_fireButton;
};

} // namespace halab::app
