foreach(variant "" _hot)
    halab_add_shared_pch(pch_core${variant} HEADERS cmake/pch/core.h DEPENDS Qt6::Core)
    halab_add_shared_pch(pch_labs${variant} HEADERS cmake/pch/labs.h DEPENDS Qt6::Core protobuf::libprotobuf-lite)
endforeach()
halab_optimize(pch_core_hot)
halab_optimize(pch_labs_hot)

# The modules, from the lowest to the highest.
halab_module(core/base DEPENDS Qt6::Core yaml-cpp::yaml-cpp PkgConfig::YAML PkgConfig::RE2 PkgConfig::XXHASH PkgConfig::ZSTD ZLIB::ZLIB Snappy::snappy
    HOT compression crc32c display_escape durations edit/line_ file_path flags.cpp golayout gotext hash human_duration
        i18n json letters text.cpp timezone url.cpp utf8 yaml_)
target_link_libraries(halab_base PRIVATE PkgConfig::ZIP)
halab_module(core/host DEPENDS halab::base Qt6::Network crypt
    HOT address clock http/ kernel/ links loopback/.*timeline loopback/reactor outbound/client.cpp simulated/ trace
    COLD dns/ loopback/programs/ outbound/aws outbound/jwt outbound/oauth2)
halab_embed(halab_host host/web/page.html host/web/page.css host/web/page.js)
halab_module(core/redact DEPENDS halab::base HOT patterns secret_set yaml_redaction)
halab_module(core/kubernetes DEPENDS halab::base)

halab_module(servers/model DEPENDS halab::host HOT labels wire_reader)
halab_module(servers/exposition DEPENDS halab::model HOT .*)
halab_module(servers/gotemplate DEPENDS halab::model HOT lexer value.cpp)
halab_module(servers/tsdb DEPENDS halab::model HOT .*)
halab_module(servers/promql DEPENDS halab::tsdb HOT engine evaluation/ lexer parser.cpp token type_check)
halab_module(servers/memberlist DEPENDS halab::host HOT gossip packets probing wire/)
halab_module(servers/receiver DEPENDS halab::model halab::exposition)
halab_embed(halab_receiver receiver/ui/index.html receiver/ui/script.js receiver/ui/style.css receiver/ui/favicon.svg)
halab_module(servers/prometheus DEPENDS halab::promql halab::exposition halab::gotemplate
    HOT flags/release_flags rules/alerting_rule rules/group.cpp scrape/ template/expander ticker
    COLD api/admin api/management api/parse_query api/web_pages config/config_writer discovery/dns discovery/docker
        discovery/http error_explanation ruletest/)
halab_embed(halab_prometheus
    prometheus/ui/index.html prometheus/ui/style.css prometheus/ui/favicon.svg prometheus/ui/script.js
    prometheus/ui/api.js prometheus/ui/values.js prometheus/ui/panel.js prometheus/ui/completion.js prometheus/ui/chart.js prometheus/ui/axes.js
    prometheus/ui/alerting.js prometheus/ui/targets.js prometheus/ui/status.js)
halab_module(servers/alertmanager DEPENDS halab::model halab::exposition halab::gotemplate halab::memberlist halab::redact
    HOT api/datetime api/models config/schema_read config/settings dispatch/ json/ notify/pipeline_run notify/stages/
        record_wire timeinterval/time_interval
    COLD api/v1/ config/print config/read_time_interval gossip/tls_)
halab_embed(halab_alertmanager
    alertmanager/template/default/messages.tmpl alertmanager/template/default/later.tmpl
    alertmanager/template/default/email.tmpl)
halab_protobuf(halab_alertmanager alertmanager/state.proto)
halab_embed(halab_alertmanager
    alertmanager/ui/index.html alertmanager/ui/script.js alertmanager/ui/style.css alertmanager/ui/favicon.svg)

halab_module(labs/classroom DEPENDS halab::host COLD .*)
halab_embed(halab_classroom classroom/vote_page.css classroom/vote_page.js)
halab_module(labs/exercise PCH pch_labs DEPENDS halab::prometheus halab::alertmanager halab::redact)
halab_module(labs/tracking PCH pch_labs DEPENDS halab::exercise)
halab_module(labs/explain PCH pch_labs DEPENDS halab::tracking
    HOT logs/log_line logs/saved_lines
    COLD cause_catalog diagnoses/ history/ report_ story teaching_exercise timeline_builder)
halab_module(labs/settings PCH pch_labs DEPENDS halab::prometheus halab::alertmanager)
halab_module(labs/cluster PCH pch_labs DEPENDS halab::exercise halab::settings halab::explain halab::receiver halab::kubernetes
    COLD design/ nodes/binaries nodes/kubernetes/api_node nodes/program_ nodes/replay picture/sheet picture/svg)
halab_embed(halab_cluster conf/high_availability/prometheus.yml conf/high_availability/rules.yml
    conf/high_availability/alertmanager.yml)
halab_module(labs/drill PCH pch_labs DEPENDS halab::cluster COLD .*)
halab_module(labs/lab PCH pch_labs DEPENDS halab::drill halab::classroom
    HOT checks/judge evidence/event_log evidence/evidence live/session_view predicates/in_use predicates/per_node
        runner/runner_attempts runner/runner_view
    COLD demo/ loading/ pilot/ recording/recording_summary recording/regrader words/step_timeline)
halab_module(labs/share PCH pch_labs DEPENDS halab::lab COLD .*)

halab_module(deployments/routetest PCH pch_labs DEPENDS halab::tracking COLD .*)
halab_module(deployments/deploy PCH pch_labs DEPENDS halab::cluster
    COLD sources/debian sources/docker sources/kubernetes/chart sources/kubernetes/releases sources/shell/ sources/systemd/)
halab_module(deployments/lint PCH pch_labs DEPENDS halab::deploy)
halab_module(deployments/export PCH pch_labs DEPENDS halab::lint halab::drill
    COLD configuration/ documents/ machine_assignment releases sites sizing targets/compose targets/debian targets/docker
        targets/helm targets/kubernetes targets/operator)
halab_module(deployments/convert PCH pch_labs DEPENDS halab::lab halab::export COLD .*)
halab_module(deployments/verdict PCH pch_labs DEPENDS halab::convert COLD .*)
halab_module(deployments/pairing PCH pch_labs DEPENDS halab::verdict COLD .*)
halab_module(deployments/observe PCH pch_labs DEPENDS halab::verdict COLD .*)

# All modules that the command line uses.
add_library(halab_engine INTERFACE)
add_library(halab::engine ALIAS halab_engine)
target_link_libraries(halab_engine INTERFACE halab::observe halab::pairing halab::share halab::routetest)
