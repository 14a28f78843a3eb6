#pragma once

#include <QFrame>

#include <string>

class QToolButton;

namespace halab::app {

class WrapLabel;

/// The current step as a command for a cluster of one's own. In the calm view it is a line that unfolds.
class ProductionCard : public QFrame {
    Q_OBJECT

public:
    explicit ProductionCard(QWidget* parent = nullptr);
    /// Without a command there is no card.
    void show(const std::string& command);
    /// A low window keeps its lines for the step: the command has one.
    void setLow(bool low);
    void setFoldable(bool isFoldable);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void arrange();
    void fit();

    bool m_low = false, m_isFoldable = false;
    QString m_command; ///< as it is to be pasted
    QToolButton* m_fold = nullptr;
    WrapLabel* m_title = nullptr;
    QToolButton* m_copy = nullptr;
    WrapLabel* m_about = nullptr;
    WrapLabel* m_text = nullptr;
};

} // namespace halab::app
