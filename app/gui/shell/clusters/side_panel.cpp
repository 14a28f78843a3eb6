#include "gui/shell/clusters/side_panel.h"

#include "cluster/design/design_links.h"
#include "common/plain_text.h"
#include "gui/inspector/configuration/configuration_page.h"
#include "gui/inspector/panel/inspector_header.h"
#include "gui/inspector/panel/inspector_panel.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/editor/edit_commands.h"
#include "gui/operate/editor/edit_texts.h"
#include "gui/operate/editor/settings_form.h"
#include "gui/shell/clusters/cluster_editing.h"
#include "gui/workspace/panes/bottom_pane.h"
#include "gui/workspace/panes/lab_panes.h"
#include "gui/workspace/panes/node_actions.h"
#include "gui/workspace/panes/run_panes.h"

#include <QKeyEvent>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

const QString settingsTab = QStringLiteral("settings"), stateTab = QStringLiteral("state"),
              filesTab = QStringLiteral("files"), inspectorFilesPage = QStringLiteral("config");

constexpr QLatin1String typedField{"typed"}, openNodeField{"node"}, openTabField{"tab"}, partKindField{"kind"},
    partNameField{"name"};

} // namespace

SidePanel::SidePanel(RunPanes& panes, ClusterEditing& editing, QWidget* overview, QWidget* parent)
    : QFrame(parent)
    , m_panes(panes)
    , m_editing(editing)
    , m_pages(new QStackedWidget(this))
{
    setObjectName(QStringLiteral("guidePanel")); // replaces the guide and shares its style
    m_pages->addWidget(overview);
    m_pages->addWidget(makeDetailPage());
    m_pages->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    makeTightColumn(this)->addWidget(m_pages);

    auto* inspector = panes.inspector();
    connect(&panes, &RunPanes::nodeSelected, this, &SidePanel::followSelection);
    connect(panes.panes(), &LabPanes::lentPageRequested, this, &SidePanel::followInspector);
    connect(inspector->tabs(), &TabStrip::currentChanged, this, &SidePanel::followInspector);
    connect(&editing, &ClusterEditing::stateChanged, this, &SidePanel::refresh);
    connect(&editing, &ClusterEditing::edited, this, &SidePanel::followEdit);
    connect(&editing.commands(), &EditCommands::machineChosen, this,
        [this](const std::string& machine) { showPart({.kind = lab::PartKind::Machine, .name = machine}); });
    connect(m_form, &SettingsForm::editRequested, &editing, &ClusterEditing::request);
    connect(m_form, &SettingsForm::routingPreviewed, &editing.routingTable(), &RoutingTable::setPreview);
    connect(&editing.routingTable(), &RoutingTable::partRequested, this, &SidePanel::showPart);
    panes.nodeActions()->setOuterSlot(m_actionSlot);
    connect(m_form, &SettingsForm::cancelled, &panes, &RunPanes::closeNodePanel);
    connect(m_tabs, &TabStrip::currentChanged, this, &SidePanel::chooseInspectorPage);
    connect(m_partChoice, &QComboBox::currentIndexChanged, this,
        [this](int index) { m_form->setPart(m_parts.at(std::size_t(index))); });
}

QWidget* SidePanel::makeDetailPage()
{
    auto* page = new QWidget(this);
    m_title = new WrapLabel(page);
    m_title->setObjectName(QStringLiteral("sideTitle"));
    m_title->setFont(Theme::font(1.2, QFont::DemiBold));
    auto* close = makeLabelledButton(page, "closeSide", QStringLiteral("×"), tr("Back to the verdict"));
    close->setAccessibleName(tr("Back to the verdict"));
    connect(close, &QToolButton::clicked, &m_panes, &RunPanes::closeNodePanel);
    auto* titleRow = new QHBoxLayout;
    titleRow->addWidget(m_title, 1);
    titleRow->addWidget(close, 0, Qt::AlignTop);
    m_tabs = new TabStrip(page, TabStrip::Look::Segments);
    m_partChoice = new ComboBox(page);
    m_partChoice->setAccessibleName(tr("Job or receiver"));
    m_partChoice->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* head = new QVBoxLayout;
    head->setContentsMargins(14, 8, 12, 4);
    head->setSpacing(6);
    head->addLayout(titleRow);
    m_actionSlot = new QWidget(page);
    head->addWidget(m_actionSlot);
    head->addWidget(m_tabs, 0, Qt::AlignLeft);
    head->addWidget(m_partChoice);

    m_details = new QStackedWidget(page);
    m_form = new SettingsForm([this] { return m_editing.routing(); }, m_details);
    auto* inspectorPage = new QWidget(m_details);
    m_inspectorColumn = makeTightColumn(inspectorPage);
    m_details->addWidget(m_form);
    m_details->addWidget(inspectorPage);
    auto* column = makeTightColumn(page);
    column->addLayout(head);
    column->addWidget(m_details, 1);
    return page;
}

void SidePanel::setActive(bool isActive)
{
    m_isActive = isActive;
    m_form->forgetAllDrafts();
    const ConfigurationPage::ReplicaFinder findReplicas = [this](const std::string& name, const std::string& path) {
        const auto& nodes = m_editing.state().design.nodes;
        const auto node = std::ranges::find(nodes, name, &lab::NodeSpec::name);
        return node == nodes.end() ? std::vector<std::string>() : lab::findNodesSharingFile(nodes, *node, path);
    };
    m_panes.inspector()->configurationPage()->setReplicaFinder(isActive ? findReplicas : nullptr);
    m_pages->setCurrentIndex(0);
    m_panes.bottomPane()->setPageLent(QStringLiteral("node"), isActive);
    m_panes.panes()->setGuideOnRight(isActive);
    auto* inspector = m_panes.inspector();
    inspector->header()->show();
    if (!isActive || m_inspectorColumn->indexOf(inspector) >= 0)
        return;
    m_inspectorColumn->addWidget(inspector->tabs());
    m_inspectorColumn->addWidget(inspector, 1);
    inspector->show();
}

void SidePanel::showOverview()
{
    m_panes.selectNode({});
    m_panes.panes()->showPage(QStringLiteral("guide"));
}

void SidePanel::showPart(const lab::DesignPart& part)
{
    showOverview();
    m_parts = {part};
    m_form->setPart(part);
    m_pages->setCurrentIndex(1);
    refresh();
    m_tabs->setCurrent(settingsTab);
    m_form->focusFirstField();
}

QCborMap SidePanel::saveState() const
{
    QCborMap state{{typedField, m_form->saveDrafts()}};
    if (m_pages->currentIndex() == 0)
        return state;
    state.insert(openNodeField, m_panes.inspector()->node());
    state.insert(openTabField, m_tabs->current());
    if (!m_parts.empty()) {
        state.insert(partKindField, int(m_form->part().kind));
        state.insert(partNameField, QString::fromStdString(m_form->part().name));
    }
    return state;
}

void SidePanel::restoreState(const QCborMap& state)
{
    m_form->restoreDrafts(state.value(typedField).toArray());
    const lab::DesignPart part{.kind = lab::PartKind(state.value(partKindField).toInteger()),
        .name = state.value(partNameField).toString().toStdString()};
    if (const auto node = state.value(openNodeField).toString(); !node.isEmpty()) {
        m_form->setPart(part); // the node may stand for several
        m_panes.selectNode(node);
        m_tabs->setCurrent(state.value(openTabField).toString());
    } else if (state.contains(partKindField)) {
        showPart(part);
    }
}

void SidePanel::resolveForms(const std::function<void()>& then)
{
    const auto parts = m_form->listUnappliedParts();
    if (parts.empty())
        return then();
    const bool isOpen = m_form->isVisible() && std::ranges::contains(parts, m_form->part());
    if (!isOpen)
        showPart(parts.front());
    const lab::DesignPart part = m_form->part();
    const auto edit = m_form->validate();
    const auto apply = [this, change = edit.value_or(lab::DesignEdit()), then] {
        m_editing.send(change, [this, then] { resolveForms(then); });
    };
    if (edit && isOpen && m_form->lossText().isEmpty())
        return apply();
    QList<DialogChoice> choices{{QStringLiteral("discardForm"), tr("Discard this input"), [this, part, then] {
                                     m_form->forgetDraft(part);
                                     resolveForms(then);
                                 }}};
    if (edit)
        choices.prepend({QStringLiteral("applyForm"), tr("Apply"), apply});
    askToChoose(window(), tr("“%1” has input that is not applied").arg(describeDesignPart(part)),
        !edit                              ? tr("It cannot be applied as it is. The form shows why.")
            : m_form->lossText().isEmpty() ? tr("It is not a part of the design until you apply it.")
                                           : m_form->lossText(),
        choices, tr("Back to the form"));
}

void SidePanel::followSelection()
{
    if (!m_isActive)
        return;
    m_parts.clear();
    const bool hasNode = !m_panes.inspector()->node().isEmpty();
    if (hasNode && m_pages->currentIndex() == 0) {
        const QSignalBlocker blocker(m_tabs);
        m_tabs->setTabs({}); // so that it opens with its first tab
    }
    m_pages->setCurrentIndex(hasNode ? 1 : 0);
    refresh();
    if (hasNode)
        chooseInspectorPage(m_tabs->current());
}

void SidePanel::followInspector()
{
    if (!m_isActive)
        return;
    if (m_panes.inspector()->node().isEmpty())
        m_parts.clear();
    const bool showsFiles = m_panes.inspector()->tabs()->current() == inspectorFilesPage;
    m_pages->setCurrentIndex(1);
    refresh();
    m_tabs->setCurrent(showsFiles && m_tabs->button(filesTab) ? filesTab : stateTab);
}

void SidePanel::followEdit(const lab::DesignEdit& edit, const std::string& name)
{
    const auto part = lab::partOfEdit(edit);
    if (!part || edit.verb != lab::DesignEdit::configure)
        return;
    m_form->forgetDraft(*part);
    if (part->name != name) // It is new, or has been renamed.
        showPart({.kind = part->kind, .name = name});
}

void SidePanel::refresh()
{
    const auto& state = m_editing.state();
    if (!m_isActive || m_pages->currentIndex() == 0)
        return m_form->setDesign(state.design);
    const std::string node = m_panes.inspector()->node().toStdString();
    const bool hadPart = !m_parts.empty();
    if (!node.empty())
        m_parts = lab::findPartsOfNode(state.nodes, node);
    else
        std::erase_if(m_parts, [&](const lab::DesignPart& part) {
            return !part.name.empty() &&
                !std::ranges::contains(lab::listDesignParts(state.design, part.kind), part.name);
        });
    if (node.empty() && hadPart && m_parts.empty())
        return m_pages->setCurrentIndex(0);

    QList<TabStrip::Tab> tabs;
    if (!m_parts.empty())
        tabs << TabStrip::Tab{settingsTab, tr("Settings")};
    if (!node.empty() || m_parts.empty())
        tabs << TabStrip::Tab{stateTab, tr("State")};
    if (std::ranges::contains(state.design.nodes, node, &lab::NodeSpec::name))
        tabs << TabStrip::Tab{filesTab, tr("Files")};
    {
        const QSignalBlocker tabBlocker(m_tabs), choiceBlocker(m_partChoice);
        m_tabs->updateTabs(tabs);
        m_tabs->setVisible(tabs.size() > 1);
        m_partChoice->clear();
        for (const lab::DesignPart& part : m_parts)
            m_partChoice->addItem(describeDesignPart(part));
        const auto shown = std::ranges::find(m_parts, m_form->part());
        m_partChoice->setCurrentIndex(shown == m_parts.end() ? 0 : int(shown - m_parts.begin()));
    }
    m_form->setDesign(state.design);
    if (!m_parts.empty())
        m_form->setPart(m_parts.at(std::size_t(m_partChoice->currentIndex())));
    m_title->setText(addBreakHints(!node.empty() ? sanitizeLine(node)
            : m_parts.empty()                    ? tr("The whole cluster")
                                                 : describeDesignPart(m_parts.front())));
    showTab();
}

void SidePanel::showTab()
{
    const QString tab = m_tabs->current();
    TabStrip* pages = m_panes.inspector()->tabs();
    m_partChoice->setVisible(tab == settingsTab && m_parts.size() > 1);
    m_actionSlot->setFixedHeight(Theme::target(2 * Theme::letter()));
    m_actionSlot->setVisible(!m_panes.inspector()->node().isEmpty());
    m_details->setCurrentIndex(tab == settingsTab ? 0 : 1);
    pages->setVisible(tab == stateTab);
    m_panes.inspector()->header()->setVisible(tab != filesTab);
}

void SidePanel::chooseInspectorPage(const QString& tab)
{
    TabStrip* pages = m_panes.inspector()->tabs();
    if (tab == filesTab)
        pages->setCurrent(inspectorFilesPage);
    else if (tab == stateTab && pages->current() == inspectorFilesPage)
        pages->setCurrent(pages->tabs().front().id);
    showTab();
}

/// Returns to the verdict on Esc, unless a text field has the focus.
void SidePanel::keyPressEvent(QKeyEvent* event)
{
    const auto* focus = focusWidget();
    const bool isTyping = focus && focus->property("readOnly").isValid() && !focus->property("readOnly").toBool();
    if (event->key() == Qt::Key_Escape && !isTyping && m_pages->currentIndex() == 1)
        m_panes.closeNodePanel();
    else
        QFrame::keyPressEvent(event);
}

} // namespace halab::app
