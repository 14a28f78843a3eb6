#pragma once

// Shows the form of one part of a design, with its effect and the lines that it writes. Nothing changes until the user
// applies it.

#include "cluster/design/forms/design_form.h"
#include "gui/operate/editor/routing_table.h"

#include <QCborArray>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <map>

class QComboBox;
class QPlainTextEdit;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace halab::app {

class ChangesView;
class FormRow;
class WrapLabel;

class SettingsForm : public QWidget {
    Q_OBJECT
public:
    /// `currentRouting` returns the routing of the design of setDesign().
    SettingsForm(std::function<RoutingPtr()> currentRouting, QWidget* parent);

    void setDesign(const lab::ClusterDesign& design);
    /// Shows the form of `part`. What the user has typed into another form is kept for their return.
    void setPart(const lab::DesignPart& part);
    const lab::DesignPart& part() const { return m_part; }
    /// Forgets what was typed into the form of `part`, after it has been applied.
    void forgetDraft(const lab::DesignPart& part);
    void forgetAllDrafts() { m_drafts.clear(); }
    /// Returns what was typed into all forms, in the form that restoreDrafts() takes.
    QCborArray saveDrafts() const;
    void restoreDrafts(const QCborArray& saved);
    void focusFirstField();
    /// Returns the parts into whose forms the user has typed a change without applying it.
    std::vector<lab::DesignPart> listUnappliedParts() const;
    /// Returns the edit that Apply would request, or std::nullopt after showing what is wrong.
    std::optional<lab::DesignEdit> validate();
    /// Returns the sentences about the alerts that the edit takes from their receivers, or an empty string.
    QString lossText() const;
    ChangesView& lines() const { return *m_lines; }

Q_SIGNALS:
    void editRequested(const halab::lab::DesignEdit& edit);
    void routingPreviewed(const halab::app::RoutingPreview& preview);
    void cancelled(); ///< The user does not want to add the new part.

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    struct Draft {
        lab::FormValues typed;
        bool showsAllProblems = false; ///< True after an attempt to apply it. Before, only typed fields show theirs.
    };

    QWidget* makeButtons();
    Draft& draft() { return m_drafts[{m_part.kind, m_part.name}]; }
    std::string onlyNode() const;
    /// Reads the form again, and shows it with its preview. Returns false if it cannot be applied.
    bool refresh();
    void keepFocusedFieldVisible();
    void showRows(const lab::DesignForm& form);
    void showReplicas(const lab::DesignForm& form);
    /// Shows the effect and the lines of the edit. Returns false if the design refuses it.
    bool showPreview(const lab::DesignForm& form);
    /// Shows who gets the part's alerts in `m_preview`, and whom the edit takes alerts from.
    void showRouting(bool isValid, bool isChanged);
    void submit();
    /// Called on Enter in a field. If the edit takes alerts from a receiver, it only moves the focus to Apply.
    void submitUnlessLossy();
    void sendTestAlert();

    std::function<RoutingPtr()> m_currentRouting;
    lab::ClusterDesign m_design;
    lab::DesignPart m_part;
    std::map<std::pair<lab::PartKind, std::string>, Draft> m_drafts;
    /// The design with the form applied, and the part's name in it.
    lab::ClusterDesign m_preview;
    std::string m_previewName;
    bool m_takesFromOthers = false; ///< True if, in the preview, this part gets alerts that another receiver loses.
    bool m_isSubmitted = false; ///< Since the last input or design. A double click must not apply the form twice.
    int m_generation = 0; ///< Incremented by each refresh, so that the answer to an older test alert is dropped.
    QTimer m_refreshTimer;
    QScrollArea* m_scroll;
    QVBoxLayout* m_rowColumn;
    QList<FormRow*> m_rows;
    QComboBox* m_replicas;
    WrapLabel *m_effect, *m_error, *m_losses;
    QPlainTextEdit* m_message;
    ChangesView* m_lines;
    QPushButton *m_apply = nullptr, *m_sendToBoth = nullptr, *m_discard = nullptr, *m_test = nullptr,
                *m_remove = nullptr;
};

} // namespace halab::app
