#pragma once

#include <QFrame>
#include <QList>

class QToolButton;

namespace halab::app {

class TopologyView;

/// The toolbar above the topology view. It toggles the kinds of message that are drawn, and the table view. For a
/// user's own cluster it also has buttons to fire an alert and start a drill.
class LayerBar : public QFrame {
    Q_OBJECT

public:
    LayerBar(TopologyView& picture, QWidget* parent);

    void setCluster(bool isCluster);
    QToolButton* drillButton() const { return m_drill; }
    QToolButton* fireButton() const { return m_fire; }
    QToolButton* tableButton() const { return m_table; }
    /// Returns the toggle buttons, one per kind of message.
    const QList<QToolButton*>& chips() const { return m_chips; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* makeButton(const char* name, const QString& text, const QString& about, const char* look);
    void makeChips(TopologyView& picture);
    void fit();
    void applyTheme();

    QToolButton* m_fire;
    QToolButton* m_drill;
    QList<QToolButton*> m_chips;
    QToolButton* m_table = nullptr;
};

} // namespace halab::app
