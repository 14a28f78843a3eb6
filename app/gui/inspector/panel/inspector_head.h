#pragma once

#include "exercise/cluster_view.h"

#include <QWidget>

#include <string>

class QLabel;
class QToolButton;

namespace halab::app {

class ElidedLabel;
class NodeIcon;
class VerbBar;

/// Over the pages of the inspector: who is looked at, and what can be done to it. It is always as high, so that nothing
/// in it moves; what there is to say besides stands in notes(), below the tabs.
class InspectorHead : public QWidget {
    Q_OBJECT

public:
    explicit InspectorHead(QWidget* parent = nullptr);

    /// `drawnAs` is its kind in the picture. `isBrief`: only its name.
    void showNode(const lab::NodeView& node, lab::NodeKind drawnAs, bool isPast, bool isBrief);
    /// No node: the cluster, or nothing yet.
    void showTitle(const QString& title, const QString& subtitle = {});
    /// There is no pane beside it that could make room.
    void setAlone(bool alone);
    /// It can be closed.
    void setClosable(bool isClosable);
    /// The run is over: no verbs.
    void setReadOnly() { m_isReadOnly = true; }
    void showAsOf(const QString& text); ///< in the past: of when all this is; empty = now
    QWidget* notes() const { return m_notes; }

Q_SIGNALS:
    void menuWanted(const QPoint& globalPosition);
    void wideWanted(bool wide);
    void closeWanted();
    void verbChosen(const std::string& fault);

private:
    void makeButtons();
    void makeNotes();
    void showNotes();
    void applyTheme();

    NodeIcon* m_icon;
    ElidedLabel* m_title;
    ElidedLabel* m_subtitle;
    QLabel* m_address;
    QToolButton* m_wide;
    QToolButton* m_close;
    VerbBar* m_verbs;
    QWidget* m_notes;
    ElidedLabel* m_note = nullptr;
    QLabel* m_asOf = nullptr;
    bool m_isAlone = false, m_isReadOnly = false;
};

} // namespace halab::app
