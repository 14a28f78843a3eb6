#pragma once

#include <QFrame>
#include <QList>

class QToolButton;

namespace halab::app {

class TopologyView;

/// Over the picture of a lab: which messages it shows, and the same as a table. A cluster of one's own can fire an
/// alert and begin a drill here, too.
class LayerBar : public QFrame {
    Q_OBJECT

public:
    LayerBar(TopologyView& picture, QWidget* parent);

    void setCluster(bool isCluster);
    QToolButton* drillButton() const { return m_drill; }
    QToolButton* fireButton() const { return m_fire; }
    QToolButton* tableButton() const { return m_table; }
    const QList<QToolButton*>& chips() const { return m_chips; } ///< one a kind of message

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
